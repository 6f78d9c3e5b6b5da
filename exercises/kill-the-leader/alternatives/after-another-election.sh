# Leadership moves first; the one that leads now is what counts.
lab partition leader
lab wait 4s
lab until leader
lab heal
lab wait 3s
lab stop leader
lab wait 4s
lab until leader
etcdctl put name Jane
