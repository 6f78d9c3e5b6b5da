# flags="--topology stacked"
# HAProxy needs three failed checks to mark a server as down. If each takes the API server's two seconds, HAProxy 2.6
# keeps forwarding for 10 to 12 seconds. A long election, such as after `kubeadm reset` of the leader, is only a delay.
signal() { for n in 2 3; do ssh controlplane-$n pkill -$1 -x etcd; done; }
signal STOP; (sleep 6; signal CONT) & kubectl get --raw /version | grep -c gitVersion; wait
# want: ^1$
sleep 10; signal STOP; sleep 12; kubectl get --raw /version
# want: Unable to connect to the server: EOF
