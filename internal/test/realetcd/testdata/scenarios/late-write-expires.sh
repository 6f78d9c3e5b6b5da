# members=3 helpers=true
# A write that waits in a stream is lost once TCP's keep-alive has ended that stream. By then, the guard of member add
# has noticed the partition too.
lab partition m$F
a=$(r e $F put k late)
sleep 180
b=$(r e $G member add m4 --peer-urls=http://10.0.0.14:2380)
lab heal
sleep 8
echo "RESULT put=$a add=$b value=$(val $L) rejoined=$(r e $F get k)"
