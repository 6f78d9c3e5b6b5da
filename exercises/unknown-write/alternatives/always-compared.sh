# Each write is a transaction that compares, also the one that gets no answer.
pay() { printf 'create("/payments/1") = "0"\n\nput /payments/1 paid\n\n\n' | etcdctl txn; }
lab kill followers
pay
lab start all
lab until leader
etcdctl get --prefix /payments/
pay; pay
