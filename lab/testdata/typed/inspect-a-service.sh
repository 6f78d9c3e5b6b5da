# flags="--topology bare"
# How a script finds a service's settings, and keeps a second copy of itself out. The output is that of systemd 252.
printf 'A=file\nB=file\n' > /etc/default/app
printf '%s\n' '[Service]' EnvironmentFile=/etc/default/app EnvironmentFile=-/none UnsetEnvironment=B \
  'ExecStart=/usr/bin/sleep "99" ${N}' Environment=N=1 > /etc/systemd/system/app.service
systemctl daemon-reload; systemctl start app
systemctl show app -p EnvironmentFiles,ExecStart
# want: ^EnvironmentFiles=/etc/default/app \(ignore_errors=no\)\nEnvironmentFiles=/none \(ignore_errors=yes\)$
# want: ^ExecStart=\{ path=/usr/bin/sleep ; argv\[\]=/usr/bin/sleep 99 \$\{N\} ; ignore_errors=no \}$
systemctl show none -p LoadState; echo "status $?"
# want: ^LoadState=not-found\nstatus 0$
pid=$(systemctl show app -p MainPID --value)
tr '\0' , < /proc/$pid/cmdline; tr '\0' , < /proc/$pid/environ; echo; ls /proc/$pid
# want: ^/usr/bin/sleep,99,1,A=file,N=1,\ncmdline +environ$
systemctl stop app; cat /proc/$pid/cmdline
# want: No such file or directory

try() { flock -n /run/lock/job true; echo "$1 $?"; }
bash -c 'exec 9> /run/lock/job; flock 9; flock -n 9 && sleep 5' & sleep 1; try held; wait; try exited
# want: held 1\n(.*\n)?exited 0$
bash -c 'exec 9> /run/lock/job; flock 9; sleep 5' & sleep 1; kill -9 $!; wait; try killed
# want: killed 0$
( flock 9; try inside ) 9> /run/lock/job; try after
# want: ^inside 1\nafter 0$
exec 8> /run/lock/job; flock 8; ( exec 8>&- ); try subshell; flock -u 8; try unlocked; flock 8; exec 8>&-; try closed
# want: ^subshell 1\nunlocked 0\nclosed 0$
flock 7; echo "status $?"
# want: Bad file descriptor\nstatus 65$
