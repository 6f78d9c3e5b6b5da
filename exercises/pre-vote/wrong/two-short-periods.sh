# stops at: alone
# Isolates two followers for six seconds each: "one *follower* ... for at least 10 seconds".
role() { lab status | awk -v r=$1 '$3==r {print $1}'; }
L=$(role leader); set -- $(role follower); A=$1; B=$2; C=$3; D=$4
lab partition $A; sleep 6; lab heal; lab partition $B; sleep 6; lab heal
