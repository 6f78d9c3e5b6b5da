# members=3 helpers=true
# A leader that is stopped gracefully transfers leadership first, so the next write succeeds immediately.
t=$(term $L)
lab stop m$L
echo "RESULT put=$(r e $F put k new --command-timeout=800ms) terms=$(($(term $F)-t))"
