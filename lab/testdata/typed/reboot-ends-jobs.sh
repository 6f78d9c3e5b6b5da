# flags="--topology kubeadm" want: ^survivors: other$
# A reboot ends the background jobs on that machine, and no others.
ssh node01 '(sleep 20; echo rebooted > /root/survivor) > /dev/null 2>&1 &'
(sleep 20; echo other > /root/survivor) &
ssh node01 reboot; sleep 40
echo survivors: $(cat /root/survivor; ssh node01 cat /root/survivor 2> /dev/null)
(sleep 20; touch /root/late) & reboot; sleep 40; ls /root/late
# want: late.*No such file
