# stops at: exchanged
# One follower is in both pairs: "the *other* two followers".
u() { echo http://10.0.0.1${1#m}:2379; }
e() { local m=$1; shift; ETCDCTL_ENDPOINTS=$(u $m) etcdctl "$@"; }
role() { lab status | awk -v r=$1 '$3==r {print $1}'; }
L=$(role leader); set -- $(role follower); A=$1; B=$2; C=$3; D=$4
lab stop $A $B; e $L put edge 1; lab start $A $B; sleep 6
lab stop $C $D; sleep 2; lab start $D; sleep 6; lab stop $A; e $L put exchanged 1; lab start all
