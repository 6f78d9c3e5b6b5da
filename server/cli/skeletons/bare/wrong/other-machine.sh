# stops at: synchronized
timedatectl set-ntp true
