# ---- back-up ----

USAGE["back-up"]="STORE"
STEPS["back-up"]="snapshot copy verify-copy"

plan_back_up() {
  local tool size facts
  check_tools etcdutl
  check_hosts STORE "$1"
  stop_on_problems
  find_cluster
  check_no_corruption
  need_same_data "${MEMBERS[@]}"
  tool=$(etcdutl version | sed -n 's/^etcdutl version: //p')
  [[ $(minor "$tool") == "$(minor "${FACT["${FACT["run source"]} Version"]}")" ]] ||
    problem "the cluster runs etcd ${FACT["${FACT["run source"]} Version"]}, but this machine has etcdutl $tool"
  size=${FACT["run size"]}
  if [[ -d $BACKUP_DIR && -w $BACKUP_DIR ]]; then
    check_local_space $((2 * size)) "$BACKUP_DIR"
  else
    problem "create $BACKUP_DIR on this machine, or set BACKUP_DIR in $SETTINGS_FILE"
  fi
  if ! facts=$(on "$1" host_describe_directory "$BACKUP_DIR" 2> "$SCRATCH/refusal"); then
    problem "the store must be a machine that SSH can reach, with $BACKUP_DIR: $(last_error "$SCRATCH/refusal")"
  elif [[ ${facts#* } == "$HOSTNAME" ]]; then
    problem "the store must be another machine than this one"
  else
    check_free "$BACKUP_DIR on $1" "${facts%% *}" "$size"
  fi
  remember run store "$1"
  remember run backup "$BACKUP_DIR/etcd-$(date -u +%F-%H%M%S).db"
  [[ ! -e ${FACT["run backup"]} ]] || problem "${FACT["run backup"]} exists. Try again"
  remember run cleaner remove_unfinished_backup
  remember run downtime "none."
  remember run loss "none. No earlier backup is deleted."
  remember run result "${FACT["run backup"]} is on this machine and on $1."
  remember run afterward "The snapshot contains every Secret, but no certificates or encryption keys. Back those up too."
}

host_describe_directory() { cd "$1" && echo "$(host_free .) $HOSTNAME"; }

ABOUT["snapshot"]="Save a snapshot from a member with the same data as the others, and restore it as a trial."
step_snapshot() {
  local file=${FACT["run backup"]}
  ctl "${FACT["run source"]}" snapshot save "$file.new" --command-timeout=10m
  need_same_data "${MEMBERS[@]}"
  etcdutl snapshot restore "$file.new" --data-dir "$file.trial" # only a restore verifies the checksum
  rm -r "$file.trial"
  mv "$file.new" "$file"
}

ABOUT["copy"]="Copy it to the other machine."
step_copy() { on "${FACT["run store"]}" host_receive "${FACT["run backup"]}.part" < "${FACT["run backup"]}"; }

host_receive() { cat > "$1" && sync -f "$1"; }

ABOUT["verify-copy"]="Check the members again, compare the copy with the original, and only then give it its name."
step_verify_copy() {
  local sum
  verify_cluster
  sum=$(sha256sum < "${FACT["run backup"]}")
  on "${FACT["run store"]}" host_publish "${FACT["run backup"]}" "$sum"
}

host_publish() {
  [[ $(sha256sum < "$1.part") == "$2" ]] || { echo "The copy differs from the snapshot." >&2; return 1; }
  mv "$1.part" "$1"
}

remove_unfinished_backup() {
  local file=${FACT["run backup"]}
  rm -rf "$file.new" "$file.new.part" "$file.trial"
  on "${FACT["run store"]}" host_remove "$file.part" || true
}

host_remove() { rm -f "$@"; }
