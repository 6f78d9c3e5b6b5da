# flags="--topology kubeadm" want: ^Removed sandbox 
# crictl stopp and rmp restart a static Pod. https://blog.scottlowe.org/2019/08/12/converting-kubernetes-to-ha-control-plane/
sleep 5; pod=$(crictl pods | awk '/kube-scheduler/ {print $1}')
crictl stopp $pod && crictl rmp $pod
sleep 15; crictl pods --name scheduler; crictl ps --name scheduler
# want: Ready +kube-scheduler-controlplane +kube-system +1 .*\nCONTAINER.*\n.*Running
pod=$(crictl pods -q --name scheduler); crictl rmp $pod; crictl rmp nosuch
# want: is running, please stop it first\n.*NotFound
systemctl stop kubelet; crictl stopp $pod; sleep 5; crictl pods --state notready; echo running: $(crictl ps -q --name scheduler | wc -l)
# want: NotReady +kube-scheduler.*\nrunning: 0$
systemctl start kubelet; sleep 60; old=$(crictl pods --name kube-scheduler -q --state ready); crictl stopp $old; sleep 30
echo "containers: $(crictl ps -a -q --pod $old | wc -l)"; crictl rmp -f $(crictl pods --name kube-scheduler -q)
echo "status $?, containers: $(crictl ps -a -q --pod $old | wc -l)"
# want: ^containers: 1\n(.*\n)*status 0, containers: 0$
