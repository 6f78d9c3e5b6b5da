# stops at: split
# Makes three groups of two instead of two groups of three.
lab partition m1,m2 m3,m4 m5,m6
sleep 8
etcdctl put during x
lab heal
sleep 8
etcdctl put after y
