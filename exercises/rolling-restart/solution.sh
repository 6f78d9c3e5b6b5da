OLD=$(lab status | awk '$3 == "leader" {print $1}')
for m in $(lab status | awk '$3 == "follower" {print $1}'); do
  lab stop $m
  lab start $m
  until etcdctl endpoint health; do sleep 1; done
done
etcdctl move-leader $(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | head -n 1)
lab wait 1s
lab stop $OLD
lab start $OLD
until etcdctl endpoint health; do sleep 1; done
etcdctl put upgraded yes
