echo 1 > count
echo $(($(cat count) + 1)) > count
cat count
echo * > listing
cat listing
cat <(echo piped) > copy
cat copy
{ echo "[$(cat count)]"; } > count
cat count
{ echo "$(echo inner >&2)outer" 2>/dev/null; } 2>&1
false
exec 3> log
echo $?
echo "$(< copy) again" > copy
echo `0<copy`
{ x=$(< none); } 2>/dev/null
echo "$? [$x]"
