# flags="--topology bare" want: ^/etc/apt/trusted.gpg.d/runtime.gpg$
# Ubuntu has /etc/apt/trusted.gpg.d, where guides put a repository's key. https://github.com/justmeandopensource/kubernetes/blob/master/kubeadm-ha-multi-master/README.md
curl -fsSL https://download.docker.com/linux/ubuntu/gpg | gpg --dearmor -o /etc/apt/trusted.gpg.d/runtime.gpg
ls /etc/apt/trusted.gpg.d/runtime.gpg
