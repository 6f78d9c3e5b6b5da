ssh server-2 timedatectl set-ntp true
