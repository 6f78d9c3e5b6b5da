# flags="--topology stacked" want: ^wrong reason: 0$
# After a reboot without the kubelet, the machine is on and only etcd is missing; lab status must not blame the power. https://github.com/kubernetes/kubernetes/issues/95116
sleep 5; ssh controlplane-2 'systemctl disable kubelet; reboot'; sleep 60
ssh controlplane-2 uptime
echo wrong reason: $(lab status | grep -c 'no power')
