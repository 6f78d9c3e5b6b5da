# stops at: kubelet
ssh node01 systemctl start kubelet
