# t_at POINT applies or repairs the run's condition. The points are in run.sh, and include the name of each step.
# A condition that the plan must refuse sets REFUSAL to a part of the message.
t_at() {
  t_must t_common $1
  t_must t_special $1
}
t_common() {
  case $CONDITION:$1 in
    large:boot) for n in 1 2 3 4 5 6 7 8; do head -c 500000 /dev/zero | t_ctl $FIRST put /data/large$n || return; done ;;
    large:steps) t_setting WAIT 120 && lab disk all slow 200ms ;;
    restored-before:boot) t_restore $MACHINES && t_ctl $FIRST put /data/since value ;;
    restored-since:steps) t_restore $MACHINES && t_remember ;;
    mount-point:boot) lab disk all mount ;;
    authentication:boot | certificate-is-no-user:boot | password:boot) t_enable_authentication ;;
    certificate-is-no-user:steps) t_use_other_certificate ;;
    password:steps) t_use_other_certificate && export ETCDCTL_USER=root:secret ;;
    separate-wal:boot) t_separate_wal ;;
    flags-in-unit:boot | config-file:boot) t_change_style ;;
    unknown-setting:steps) REFUSAL="does not handle" && t_set $FIRST client-crl-file $PKI/ca.crt ;;
    unknown-setting:repair) ssh $FIRST "sed -i '/crl.file/Id' $CONFIG /etc/kubernetes/*/etcd.yaml" || true ;;
    second-operator:second-step) t_second_operators ;;
    isolated:steps) lab firewall ${FIRST%1}3 2380 drop && sleep 5 ;;
    isolated:repair | isolated:finished) lab firewall ${FIRST%1}3 2380 accept ;;
    host-fails:third-step) lab power $LAST off && sleep 5 ;;
    host-fails:repair) lab power $LAST on && t_await ssh $LAST true ;;
    missing-tool:steps) REFUSAL=$TOOL && ssh $TARGET mv /usr/local/bin/$TOOL /root/tool ;;
    older-tool:steps) t_install_older $TARGET $TOOL $OLDER ;;
    missing-tool:repair | older-tool:repair) ssh $TARGET mv /root/tool /usr/local/bin/$TOOL ;;
    etcdctl-3.5:steps) REFUSAL="needs etcdctl" && t_install_older $FIRST etcdctl $OLDEST ;;
    full-disk:steps) REFUSAL="free space" && t_leave_free 100000 ;;
    disk-fills:third-step) if [ $TARGET = $FIRST ]; then t_leave_free 100; else t_leave_free 0; fi ;; # the harness writes too
    full-disk:repair | disk-fills:repair) ssh $TARGET rm /var/lib/filler ;;
    duplicate-address:steps) REFUSAL="" && t_setting HOSTS "'${MACHINES/$SECOND/10.0.0.11}'" ;;
    check-member-down:final-check) t_stop $LAST ;;
    check-member-differs:final-check) lab disk $SECOND bitrot /data/7 ;;
    check-other-cluster:final-check) t_restore $MEMBER_HOSTS ;;
  esac
}

t_install_older() {
  t_unpack $1 $3 && ssh $1 "mv /usr/local/bin/$2 /root/tool && cp /opt/etcd-v$3-linux-amd64/$2 /usr/local/bin/"
}
t_enable_authentication() {
  local user
  t_ctl $FIRST user add root:secret && t_ctl $FIRST user grant-role root root || return
  for user in kube-etcd-healthcheck-client kube-apiserver-etcd-client; do
    t_ctl $FIRST user add $user --no-password && t_ctl $FIRST user grant-role $user root || return
  done
  t_ctl $FIRST auth enable
}
t_use_other_certificate() {
  REFUSAL="root role"
  t_setting ETCDCTL_CERT $PKI/peer.crt && t_setting ETCDCTL_KEY $PKI/peer.key
}
t_separate_wal() {
  local h
  WAL=/var/lib/etcd-log/wal
  [ $PLATFORM != pod ] || WAL=$DATA/log/wal # inside the Pod's volume
  t_stop $MACHINES || return
  for h in $MACHINES; do
    ssh $h "mkdir ${WAL%/wal} && mv $DATA/member/wal $WAL && chown -R --reference=$DATA ${WAL%/wal}" && t_set $h wal-dir $WAL || return
  done
  t_start_all
}
# t_change_style moves the settings from the environment file to the command line, or into a config file.
t_change_style() {
  local h unit=/etc/systemd/system/etcd.service arguments
  t_stop $MACHINES || return
  for h in $MACHINES; do
    ssh $h cat $CONFIG | awk -F= '{ key = tolower(substr($1, 6)); gsub(/_/, "-", key); sub(/^[^=]*=/, ""); print key, $0 }' > $H/settings
    if [ $CONDITION = flags-in-unit ]; then
      arguments=$(sed 's/^/--/; s/^\(--[a-z-]*auth\) /\1=/; s/^--name .*/--name=${NODE}/' $H/settings | xargs)
    else
      arguments="--config-file /etc/etcd/etcd.yaml"
      {
        grep -vE '(file|auth) ' $H/settings | sed "s/ \(.*\)/: '\1' # a comment/"
        echo client-transport-security: && grep -E '(file|auth) ' $H/settings | grep -v '^peer-' | sed 's/ /: /; s/^/  /'
        echo peer-transport-security: && grep '^peer-' $H/settings | sed 's/ /: /; s/^peer-/  /'
      } | ssh $h 'cat > /etc/etcd/etcd.yaml'
    fi
    ssh $h "echo NODE=$h > $CONFIG && sed -i 's|^ExecStart=.*|& $arguments|' $unit && systemctl daemon-reload" || return
  done
  t_start_all
}
# t_second_operators tries to interfere, from this machine and from another one.
t_second_operators() {
  local h command
  for h in $FIRST $OTHER_OPERATOR; do
    [ $h = $FIRST ] || tar c etcd-recover.sh etcd-recover.conf | ssh $h tar x || return
    for command in "run $TYPED" "rollback"; do
      ssh $h "bash etcd-recover.sh $command --yes" > $H/refusal 2>&1 && return 1
      cat $H/refusal
      grep -qE 'in progress in another terminal|belongs to another operator' $H/refusal || return
    done
  done
}
