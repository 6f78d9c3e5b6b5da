# What the three pages for a restore share.
SNAPSHOT=/opt/backup/etcd.db
TYPED="restore $SNAPSHOT"
ADVICE="The cluster is healthy"
t_fault() { t_ctl $FIRST snapshot save $SNAPSHOT && t_ctl $FIRST del /app/order && sleep 2; }
t_goal() { t_new_cluster && t_api_ready; }
t_meanwhile() { :; }
t_as_before() { t_await t_holds '' $MACHINES && t_same_cluster && t_api_ready; }
t_special() {
  case $CONDITION:$1 in
    truncated-snapshot:steps) REFUSAL="no checksum" && t_truncate $FIRST $SNAPSHOT ;;
    damaged-snapshot:steps) REFUSAL="cannot be restored" && sed -i 's/paid/pair/' $SNAPSHOT ;;
    snapshot-changes:prepare) t_ctl $FIRST snapshot save $H/other.db && cat $H/other.db > $SNAPSHOT ;;
    all-data-lost:steps) t_lose $MACHINES ;;
    all-stopped-and-restored-since:steps) t_restore $MACHINES && t_remember && t_stop $MACHINES ;;
    # The cluster no longer has the authentication that the snapshot brings back.
    snapshot-has-other-users:boot) t_enable_authentication ;;
    snapshot-has-other-users:steps) t_ctl $FIRST auth disable && t_use_other_certificate ;;
    snapshot-has-no-users:steps) t_enable_authentication ;;
    snapshot-has-no-users:finished) grep '^Next: The snapshot has authentication disabled' $H/last ;;
    started-by-hand:swap) t_start_all ;;
    member-not-listed:steps) REFUSAL="HOSTS lacks" && t_setting HOSTS $FIRST ;;
    only-a-dead-member-listed:steps) REFUSAL="HOSTS lacks" && t_setting HOSTS $FIRST && t_stop $FIRST ;;
    only-a-dead-member-listed:repair) t_start $FIRST ;;
    wrong-address:steps) REFUSAL="several hosts" && t_stop $LAST && t_set $LAST initial-advertise-peer-urls https://10.0.0.11:2380 ;;
    wrong-address:repair) t_start $LAST ;;
    leftover-force-flag:steps) REFUSAL="drop the other members" && t_set $LAST force-new-cluster true ;;
    setting-not-applied:steps) REFUSAL="would start again with" && t_set $LAST data-dir $DATA/other ;;
    over-quota:steps) REFUSAL="Raise its quota" && t_set $LAST quota-backend-bytes 4096 ;;
    reboot-before-start:start) lab power $LAST off && lab power $LAST on && t_await ssh $LAST true ;;
    host-is-destroyed:steps) lab power $LAST off && TYPED+=" --gone $LAST" && MEMBER_HOSTS=${MACHINES% *} ;;
    other-host-path:boot)
      t_stop $FIRST && mv $DATA $DATA-moved && DATA+=-moved &&
        sed -i "s|path: /var/lib/etcd\$|path: $DATA|" /etc/kubernetes/stopped/etcd.yaml && t_start_all ;;
    undo-with-host-down:undo) lab power $LAST off ;;
    undo-with-host-down:refused) t_await t_holds '' $FIRST $SECOND && lab power $LAST on && t_await ssh $LAST true ;;
    undo-without-old-data:undo) ssh $LAST "mv $DATA/member.old-*/wal $DATA/deleted" ;;
    undo-without-old-data:refused) t_holds paid $MACHINES && ssh $LAST "cd $DATA/member.old-* && mv ../deleted wal" ;;
  esac
}
