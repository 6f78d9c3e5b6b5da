# Written in transactions, after leadership had moved once.
lab partition leader
lab wait 4s
lab until leader
lab heal
lab wait 3s
for key in one two three; do lab stop leader; lab wait 4s; lab until leader; printf '\nput %s 1\n\n\n' $key | etcdctl txn; done
