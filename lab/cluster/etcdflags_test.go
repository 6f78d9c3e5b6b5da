package cluster

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/recording"
)

// etcdFlagEffect is a script whose output matches a pattern only if a flag is set. The flag is in $F, and the function
// restart restarts all members with it and with its own arguments.
type etcdFlagEffect struct {
	value        string
	cluster      recording.World
	script, want string
}

func etcdFlagEffects() map[string]etcdFlagEffect {
	one, three := recording.World{Members: 1}, recording.World{Members: 3}
	oneTLS, twoTLS := recording.World{Members: 1, TLS: &recording.TLS{}}, recording.World{Members: 2, TLS: &recording.TLS{}}
	const (
		refound   = "lab kill m1; lab wipe m1; restart"
		list      = "restart; etcdctl member list"
		logs      = "restart; lab logs m1 -n 60"
		https     = " --listen-client-urls=https://10.0.0.11:2379"
		curl      = "; curl -sSv --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key https://m1:2379/version"
		history   = "; etcdctl put k 1; etcdctl put k 2; etcdctl put k 3; sleep 301; etcdctl get k --rev=2"
		bitrot    = "etcdctl put k 1; sleep 1; lab disk m3 bitrot k; "
		compacted = "; etcdctl compact 2; sleep 3; etcdctl alarm list"
		wrongSAN  = " --peer-cert-file=certs/peer.crt --peer-key-file=certs/peer.key" +
			" --peer-client-cert-file=certs/server-wrong-san.crt --peer-client-key-file=certs/server-wrong-san.key"
		ownCert = "restart --auto-tls" + https + "; C=m1.etcd/fixtures/client; "
	)
	return map[string]etcdFlagEffect{
		"version":     {"true", one, "restart", "etcd Version: 3.6.16"},
		"config-file": {"c.yaml", one, "echo 'name: filed' > c.yaml; " + list, "started, filed"},
		"name":        {"other", one, list, "started, other"},
		"data-dir":    {"d", one, "restart; ls d/member/snap", "^db"},
		"wal-dir":     {"w", one, refound + "; etcdctl put k kept; restart; ls w m1.etcd/member; etcdctl get k", `snap\n\nw:\n.*wal\nk\nkept`},

		"listen-peer-urls":            {"http://10.0.0.99:2380", one, "restart", "cannot assign requested address"},
		"listen-client-urls":          {"http://10.0.0.11:2379", oneTLS, "restart; curl -s http://m1:2379/version", "etcdserver"},
		"listen-metrics-urls":         {"http://0.0.0.0:9379", one, "restart; curl -s m1:9379/health", `"health":"true"`},
		"advertise-client-urls":       {"http://db:2379", one, list, "http://db:2379"},
		"initial-advertise-peer-urls": {"http://10.0.0.99:2380", one, refound, "missing from --initial-advertise-peer-urls"},
		"initial-cluster":             {"x=http://10.0.0.11:2380", one, refound, "couldn't find local name"},
		"initial-cluster-state":       {"existing", one, refound, "cannot fetch cluster info"},
		"initial-cluster-token": {"t", one, "etcdctl member list > old; " + refound + "; etcdctl member list | diff old -",
			"^> .*started"},

		"force-new-cluster": {"true", three, "lab kill all; lab start m1 $F; sleep 3; etcdctl put k v", "^OK"},
		"strict-reconfig-check": {"false", three, "restart; lab kill follower; etcdctl member add x --peer-urls=http://x:1",
			"added to cluster"},
		"max-learners": {"2", one, "restart; for x in a b; do etcdctl member add $x --learner --peer-urls=http://$x:1; done",
			`ETCD_NAME="b"`},
		"pre-vote": {"false", three, "restart; lab partition m1; sleep 20; lab logs m1 -n 50", `became candidate at term \d\d`},
		"heartbeat-interval": {"200", three, "restart; lab disk leader slow 600ms; etcdctl put k v; " +
			"for m in m1 m2 m3; do lab logs $m; done", `heartbeat on time.*"expected-duration":"400ms"`},
		"election-timeout":         {"20000", three, "restart; lab until leader; sleep 1; lab kill leader; sleep 5; etcdctl put k v", "deadline exceeded"},
		"snapshot-count":           {"2", one, "restart; sleep 21; ls m1.etcd/member/snap", `\.snap`},
		"snapshot-catchup-entries": {"1", one, "restart --snapshot-count=2; sleep 21; lab logs m1", "compacted Raft logs"},

		"quota-backend-bytes":            {"1", one, "restart; etcdctl put k v", "database space exceeded"},
		"max-request-bytes":              {"500", one, "restart; etcdctl put k $(printf %0600d 1)", "request is too large"},
		"max-txn-ops":                    {"1", one, `restart; printf '\nput a 1\nput b 1\n\n\n' | etcdctl txn`, "too many operations"},
		"auto-compaction-retention":      {"1m", one, "restart" + history, "has been compacted"},
		"auto-compaction-mode":           {"revision", one, "restart --auto-compaction-retention=1" + history, "has been compacted"},
		"watch-progress-notify-interval": {"1s", one, "restart; timeout 3 etcdctl watch k --progress-notify", "progress notify"},
		"enable-grpc-gateway":            {"false", one, "restart; curl -s m1:2379/v3/maintenance/status -d {}", "404 page not found"},
		"auth-token-ttl": {"2", one, `restart; etcdctl user add root:pw; etcdctl auth enable
			T=$(curl -s m1:2379/v3/auth/authenticate -d '{"name":"root","password":"pw"}' | jq -r .token); sleep 3
			curl -s m1:2379/v3/kv/range -H "Authorization: $T" -d '{"key":"aw=="}'`, "invalid auth token"},

		"feature-gates":                      {"InitialCorruptCheck=true", three, bitrot + "lab stop m3; lab start m3 $F", "data inconsistency"},
		"experimental-initial-corrupt-check": {"true", three, bitrot + "lab stop m3; lab start m3 $F", "data inconsistency"},
		"corrupt-check-time":                 {"1s", three, bitrot + "restart; sleep 2; etcdctl alarm list", "CORRUPT"},
		"compact-hash-check-time":            {"1s", three, bitrot + "restart --feature-gates=CompactHashCheck=true" + compacted, "CORRUPT"},
		"experimental-compact-hash-check-enabled": {"true", three, bitrot + "restart --compact-hash-check-time=1s" + compacted,
			"CORRUPT"},

		"cert-file":       {"certs/peer.crt", oneTLS, "restart --key-file=certs/peer.key" + curl, "etcdserver"},
		"key-file":        {"certs/peer.key", oneTLS, "restart --cert-file=certs/peer.crt" + curl, "etcdserver"},
		"trusted-ca-file": {"certs/other-ca.crt", oneTLS, "restart" + curl + "; lab logs m1", "unknown authority"},
		"client-cert-auth": {"true", one, ownCert + "restart --cert-file=$C/cert.pem --key-file=$C/key.pem; " +
			"curl -sk https://m1:2379/version; lab logs m1", "didn't provide a certificate"},
		"client-cert-allowed-hostname": {"x", oneTLS, "restart" + curl + "; lab logs m1", "certificate authentication failed"},
		"client-cert-file":             {"certs/client.crt", oneTLS, "restart --client-key-file=certs/client.key" + curl, "etcdserver"},
		"client-key-file":              {"certs/client.key", oneTLS, "restart --client-cert-file=certs/client.crt" + curl, "etcdserver"},
		"auto-tls":                     {"true", one, "restart" + https + "; curl -sk https://m1:2379/version", "etcdserver"},
		"self-signed-cert-validity": {"3", one, ownCert + "openssl x509 -in $C/cert.pem -noout -checkend 70000000",
			"will not expire"},
		"tls-max-version": {"TLS1.2", oneTLS, "restart" + curl, "using TLSv1.2"},
		"tls-min-version": {"TLS1.3", twoTLS, "lab kill all; lab start m1 $F; lab start m2 --tls-max-version=TLS1.2; " +
			"sleep 4; lab logs m1 -n 60", "unsupported versions"},
		"cipher-suites": {"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", twoTLS, "restart --tls-max-version=TLS1.2; lab logs m1 -n 60",
			"no cipher suite"},

		"peer-cert-file":        {"certs/server.crt", twoTLS, "restart --peer-key-file=certs/server.key; lab status", "up +leader"},
		"peer-key-file":         {"certs/server.key", twoTLS, "restart --peer-cert-file=certs/server.crt; lab status", "up +leader"},
		"peer-client-cert-file": {"certs/client.crt", twoTLS, "restart --peer-client-key-file=certs/client.key; lab status", "up +leader"},
		"peer-client-key-file":  {"certs/client.key", twoTLS, "restart --peer-client-cert-file=certs/client.crt; lab status", "up +leader"},
		"peer-trusted-ca-file":  {"certs/other-ca.crt", twoTLS, logs, "unknown authority"},
		"peer-client-cert-auth": {"true", one, ownCert + "restart --listen-peer-urls=https://10.0.0.11:2380 " +
			"--peer-cert-file=$C/cert.pem --peer-key-file=$C/key.pem; curl -sk https://m1:2380/version; lab logs m1",
			"didn't provide a certificate"},
		"peer-auto-tls":                     {"true", twoTLS, "rm certs/peer.*; restart; lab status", "up +leader"},
		"peer-cert-allowed-cn":              {"x", twoTLS, logs, "certificate authentication failed"},
		"peer-cert-allowed-hostname":        {"x", twoTLS, logs, "certificate authentication failed"},
		"peer-skip-client-san-verification": {"true", twoTLS, "restart" + wrongSAN + "; lab status", "up +leader"},

		"log-level": {"warn", one, "restart; lab logs m1 -n 200 | grep -c 'starting an etcd server'", "^1$"},
		"metrics": {"extensive", one, "restart; etcdctl put k v; curl -s m1:2379/metrics | grep handling",
			`handling_seconds_count.*"Put".* 1$`},
		"warning-apply-duration":         {"1ms", three, "restart; ETCDCTL_ENDPOINTS=m1:2379 etcdctl get k; lab logs m1", `took too long.*"1ms"`},
		"warning-unary-request-duration": {"1us", one, "restart; etcdctl put k v; lab logs m1", "request stats"},
	}
}

func (e etcdFlagEffect) run(t *testing.T, flag string) (output string) {
	// Waiting for a leader keeps a split vote from failing the test. It times out if the flag prevents an election.
	const restart = `restart() { lab kill all; lab start all $F "$@"; lab until leader --timeout 10s > /dev/null; sleep 1; }`
	tellOf(t, e.cluster, func(s *story) {
		output = s.runLong("F=" + flag + "\n" + restart + "\n" + e.script)
	})
	return output
}

// Every flag that the table calls simulated must change what a cluster does. etcdconfig tests the notices of the others.
func TestEtcdFlagsHaveAnEffect_slow(t *testing.T) {
	effects := etcdFlagEffects()
	for _, flag := range etcdconfig.Flags() {
		if !flag.Simulated || strings.HasPrefix(flag.Name, "grpc-keepalive-") { // see TestGRPCKeepaliveFlags
			continue
		}
		t.Run(flag.Name, func(t *testing.T) {
			effect, ok := effects[flag.Name]
			if !ok {
				if effect, ok = effects[flag.Successor]; !ok {
					t.Fatal("add the flag to etcdFlagEffects")
				}
			}
			want := regexp.MustCompile("(?m)" + effect.want)
			if output := effect.run(t, "--"+flag.Name+"="+effect.value); !want.MatchString(output) {
				t.Errorf("with the flag, the output does not match %s:\n%s", want, output)
			}
			if output := effect.run(t, ""); want.MatchString(output) {
				t.Errorf("the output matches %s even without the flag:\n%s", want, output)
			}
		})
	}
}
