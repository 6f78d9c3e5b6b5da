# members=3 helpers=true
# `snapshot save` has one exit status for every failure after its arguments, including a wrong password.
e $L user add root:pw; e $L auth enable
e $L --user=root:bad snapshot save s.db; password=$?
e $L snapshot save s.db; anonymous=$?
e $L --user=root:bad get k; get=$?
e $L --cacert=missing snapshot save s.db; certificate=$?
echo "RESULT password=$password anonymous=$anonymous get=$get certificate=$certificate"
