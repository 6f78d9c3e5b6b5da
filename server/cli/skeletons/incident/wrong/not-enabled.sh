# stops at: repair
for h in {{host}} {{peer}}; do ssh $h '{{start}}'; done
