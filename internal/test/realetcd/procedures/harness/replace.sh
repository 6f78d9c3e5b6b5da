# What the replacement and the repair of a member share.
TOOL=etcd
OTHERS=${MACHINES% *}
t_goal() { t_same_cluster && [ "$(t_field $LAST MemberID)" != $MEMBER ] && t_api_ready; }
t_as_before() { t_await t_holds paid $OTHERS && t_same_cluster && ! t_ctl $FIRST member list | grep true; }
