# members=3 helpers=true
# A leader that resumes behind a partition answers for leases without a quorum, until it steps down. It denies a lease
# that its successor granted, and renews one that its successor revoked. `quorumlab prove` must accept both.
old=$(e $L lease grant 60 | cut -d' ' -f2)
lab pause m$L; lab partition m$L; sleep 5
new=$(e $F lease grant 60 | cut -d' ' -f2)
e $F lease revoke $old >/dev/null
lab resume m$L; sleep 0.15
echo "RESULT granted=$(r e $L lease keep-alive --once $new) revoked=$(r e $L lease keep-alive --once $old)"
