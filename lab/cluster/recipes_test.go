package cluster

import "testing"

// Locks and offices over HTTP, as a real etcd 3.6.16 gave and refused them; the
// headers are cut out.
func TestLocksAtTheGateway(t *testing.T) {
	for name, c := range map[string]struct{ script, want string }{
		"who waits has it when it is given up": {
			`ask lease/grant '{"TTL":60,"ID":"7"}' >/dev/null; ask lock/lock '{"name":"am9i","lease":"7"}'; ask lock/lock '{"name":"am9i","lease":"7"}'
			ask lock/lock '{"name":"am9i"}' >other & sleep 1; cat other; ask lock/unlock '{"key":"am9iLzc="}'; sleep 1; cut -c 1-12 other`,
			`"key":"am9iLzc="}` + "\n" + `"key":"am9iLzc="}` + "\n" + "}\n" + `"key":"am9iL` + "\n",
		},
		"who does not wait on leaves the queue": {
			`ask lease/grant '{"TTL":60,"ID":"7"}' >/dev/null; ask lock/lock '{"name":"am9i","lease":"7"}'
			curl -s -m 1 m1:2379/v3/lock/lock -d '{"name":"am9i"}'; sleep 1; etcdctl get job --prefix --keys-only`,
			`"key":"am9iLzc="}` + "\njob/7\n\n",
		},
		"an office is won, proclaimed from and resigned": {
			`ask election/leader '{"name":"Yw=="}'; ask lease/grant '{"TTL":60,"ID":"7"}' >/dev/null; ask election/campaign '{"name":"Yw==","value":"YQ==","lease":"7"}'
			K='"leader":{"name":"Yw==","key":"Yy83","rev":"2","lease":"7"}'; ask election/proclaim "{$K,\"value\":\"Yg==\"}"; etcdctl get c/7 --print-value-only
			ask election/proclaim '{}'; ask election/resign "{$K}"; ask election/proclaim "{$K}"; etcdctl get c --prefix`,
			`{"code":2,"message":"election: no leader"}` + "\n" + `"leader":{"name":"Yw==","key":"Yy83","rev":"2","lease":"7"}}` + "\n}\nb\n" +
				`{"code":2,"message":"\"leader\" field must be provided"}` + "\n}\n" + `{"code":2,"message":"election: not leader"}` + "\n",
		},
		"refusals have lost their codes": {
			`ask lock/unlock '{}'; ask lock/lock '{"name":"YQ==","lease":"9"}'`,
			`{"code":2,"message":"etcdserver: key is not provided"}` + "\n" + `{"code":2,"message":"etcdserver: requested lease not found"}` + "\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tell(t, 3, func(s *story) {
				s.prints(`ask() { echo "$(curl -s m1:2379/v3/$1 -d "$2" | sed 's/^{"header":{[^}]*},*//')"; }
`+c.script, c.want)
			})
		})
	}
}

// The tools of 3.6 leave it to who types to find out where a command went.
func TestMovedCommands(t *testing.T) {
	tell(t, 1, func(s *story) {
		s.prints(`etcdctl snapshot save b.db 2>/dev/null >&2; etcdctl snapshot restore b.db --data-dir new 2>&1 | tail -n 1; etcdctl snapshot status b.db 2>&1 >/dev/null`,
			"lab: in etcd 3.6, this command is replaced by: etcdutl snapshot restore\nlab: in etcd 3.6, this command is replaced by: etcdutl snapshot status\n")
	})
}
