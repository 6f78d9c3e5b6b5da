# stops at: bert
# Anna's comparison is also true when the item is sold out, and Bert uses another.
printf 'version("/stock/{{item}}") > "0"\n\nput /stock/{{item}} 0\nput /owner/{{item}} anna\n\n\n' | etcdctl txn
printf 'value("/stock/{{item}}") = "1"\n\nput /stock/{{item}} 0\nput /owner/{{item}} bert\n\n\n' | etcdctl txn
