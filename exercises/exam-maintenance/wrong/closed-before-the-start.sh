# stops at: back
lab stop {{who}}
lab wait 1s
etcdctl put {{key}} open
etcdctl put {{key}} closed
lab start {{who}}
