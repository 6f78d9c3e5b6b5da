# stops at: recovered
lab site east on
lab until leader
etcdctl put /active-site west
