package cluster

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/etcd/etcdctl"
	"quorumlab/lab/etcd/etcdutl"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

// What stands for a value where the grammar says nothing of it, or whatever it
// says.
var oddValues = []string{
	"", "a", "b", "-", "--", "-1", "0", "1", "2", "7", "x", "1.5", "1s", "-1s", "99999999999999999999", "-9223372036854775808",
	"true", "false", "simple", "json", "fields", "table", "protobuf", "l", "s", "ASCEND", "DESCEND", "VERSION",
	"3.5", "3.6", "3.7", ".", "/", "/tmp", "s.db", "bad.db", "empty", "folder", "new", "none/new",
	"http://127.0.0.1:2379", "http://10.0.0.1:2380", "ftp://a:1", "unix://a", "a=b", "a=http://a:1", ",", "$'\\x00'", "$'\\xff'", "é",
	"read", "root", "root:pw", "$ID", "$LEASE", "echo", "$(printf %2000d 1)",
}

// Flags that take a number, those that take nothing, and those that mostly keep
// a command from reaching a member.
var (
	numbers  = []string{"--limit", "--rev", "--min-mod-rev", "--max-mod-rev", "--min-create-rev", "--max-create-rev", "--ttl", "--bump-revision", "--lease"}
	switches = strings.Fields(`--prefix --from-key --keys-only --count-only --print-value-only --prev-kv --ignore-value --ignore-lease --range --hex --debug
		--cluster --learner --physical --interactive --listen --keys --once --detail --no-password --progress-notify --skip-hash-check --mark-compacted --force`)
	ofConnection = strings.Fields(`--endpoints --user --password --cert --key --cacert --discovery-srv --discovery-srv-name --dial-timeout --command-timeout
		--keepalive-time --keepalive-timeout --max-request-bytes --max-recv-bytes --insecure-discovery --insecure-transport --insecure-skip-tls-verify --help`)
)

// typist makes command lines at random from what the tools themselves offer.
type typist struct{ *rand.Rand }

func (r typist) of(list []string) string { return list[r.IntN(len(list))] }

func (r typist) value() string {
	v := r.of(oddValues)
	if strings.HasPrefix(v, "$") {
		return v
	}
	return "'" + v + "'"
}

func (r typist) line(tool string, c shell.Completer) string {
	words := []string{tool}
	for range 3 {
		below := c.Complete(words, "")
		if len(below) == 0 || strings.ContainsAny(below[0], "\x00<") || r.IntN(40) == 0 {
			break
		}
		word := r.of(below)
		if word == "perf" || word == "datascale" { // they take their time, and that is all
			word = "status"
		}
		words = append(words, word)
	}
	line := strings.Join(words, " ")
	flags := c.Complete(words, "--")
	for range r.IntN(4) {
		if len(flags) == 0 || r.IntN(3) == 0 {
			line += " " + r.value()
			continue
		}
		flag := r.of(flags)
		switch offered := c.Complete(words, flag+"="); {
		case r.IntN(20) == 0: // anything
			line += " " + flag + "=" + r.value()
		case len(offered) > 0 && !strings.ContainsAny(offered[0], "\x00<"):
			line += " " + r.of(offered)
		case slices.Contains(numbers, flag):
			line += " " + flag + "=" + r.of([]string{"-9", "-1", "0", "1", "2", "3", "4", "99", "9223372036854775807"})
		case slices.Contains(switches, flag):
			line += " " + flag
		case !slices.Contains(ofConnection, flag):
			line += " " + flag + "=" + r.value()
		}
	}
	return line
}

// transaction is what is typed at txn, and at watch -i.
func (r typist) transaction() string {
	var b strings.Builder
	for range r.IntN(3) {
		fmt.Fprintf(&b, "%s(\"%s\") %s \"%s\"\n", r.of([]string{"mod", "ver", "c", "val", "lease", "x", ""}), r.of([]string{"a", "", "b"}),
			r.of([]string{"=", "!=", "<", ">", ">=", ""}), r.of([]string{"0", "1", "-1", "ff", "x", ""}))
	}
	for range r.IntN(5) {
		b.WriteString("\n")
		for range r.IntN(3) {
			fmt.Fprintf(&b, "%s %s %s %s\n", r.of([]string{"get", "put", "del", "watch", "progress", "x", "'", "\""}), r.of([]string{"a", "\"b", "'a'", "\"a b\"", "''", "--"}),
				r.of([]string{"", "1", "--prefix", "--limit=-1", "--rev=-1", "--rev=9", "--lease=7", "--help", "--prev-kv", "--", "-- echo"}), r.of([]string{"", "c"}))
		}
	}
	return strings.ReplaceAll(b.String(), "'", `'\''`) + "\n\n\n"
}

// No command line makes etcd's tools panic. Each exits with one of its documented codes, and explains any failure.
func TestAnyCommandLine(t *testing.T) {
	const worlds, lines = 12, 120
	for seed := range uint64(worlds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := typist{rand.New(rand.NewPCG(seed, 1))}
			tell(t, 1+2*r.IntN(2), func(s *story) {
				s.RunScript(`etcdctl put a 1; etcdctl put b 2; etcdctl snapshot save s.db; head -c 9000 s.db >bad.db; touch empty; mkdir folder`)
				for range lines {
					line := r.line("etcdctl", etcdctl.Completer{})
					if r.IntN(4) == 0 {
						line = r.line("etcdutl", etcdutl.Completer{})
					}
					if testing.Verbose() { // a panic ends the test, and this is what is left
						fmt.Fprintln(os.Stderr, line)
					}
					code, output := s.RunScript(`ID=$(etcdctl member list --consistency=s 2>/dev/null | cut -d, -f1 | head -n 1)
						LEASE=$(etcdctl lease list 2>/dev/null | tail -n 1)
						printf '%s' '` + r.transaction() + `' | timeout 9 ` + line)
					const lastToolCode, timedOut, badArguments = 6, 124, 128
					switch {
					case code == 0 && strings.Contains("\n"+output, "\nError: "):
						t.Errorf("%s: exit code 0 after an error:\n%s", line, output)
					case code == 0 || code == timedOut:
					case code > lastToolCode && code != badArguments:
						t.Errorf("%s: undocumented exit code %d:\n%s", line, code, output)
					case strings.TrimSpace(output) == "":
						t.Errorf("%s: exit code %d without a message", line, code)
					}
				}
			})
		})
	}
}

// What guides look for in ps and ss is there: the flags and ports of the members.
func TestProcesses(t *testing.T) {
	tellOf(t, recording.World{Members: 2, TLS: &recording.TLS{}}, func(s *story) {
		s.ok("lab stop m2; mv m2.etcd /opt/etcd; lab start m2 --data-dir=/opt/etcd --election-timeout=2000; lab wait 3s")
		for _, one := range [][2]string{
			{"ps aux | grep etcd | grep -v grep | wc -l", "2"},
			{"ps -ef | grep -o ' --cert-file=[^ ]*' | sort -u", " --cert-file=certs/server.crt"},
			{"ps -ef | grep -o 'data-dir=[^ ]*' | paste -s -d' '", "data-dir=/home/learner/m1.etcd data-dir=/opt/etcd"},
			{"ps -ef | grep -c 'election-timeout=2000'", "1"},
			{"ps | tail -n 1 | awk '{print $4}'", "ps"},
			{"ss -tlnp | awk '/2379/ {print $1, $4}' | paste -s -d' '", "LISTEN 10.0.0.11:2379 LISTEN 10.0.0.12:2379"},
			{"kill -9 701 2>&1", "kill: (701) - Operation not permitted (to kill a member, use: lab kill m1)"},
			{"lab kill m1; ss -tlnp | grep -c LISTEN; ps aux | grep -c 'etcd --'", "m1 is killed\n2\n1"},
		} {
			if got, _, _ := s.sh(one[0]); got != one[1]+"\n" {
				t.Errorf("%s prints\n%swant\n%s", one[0], got, one[1])
			}
		}
	})
}

func TestTerminalOnAMemberReachesThatMember(t *testing.T) {
	const certs = "--cacert=certs/ca.crt --cert=certs/client.crt --key=certs/client.key "
	for flags, tls := range map[string]*recording.TLS{"": nil, certs: {}} {
		tellOf(t, recording.World{Members: 3, TLS: tls}, func(s *story) {
			s.expects("m2",
				[]string{"etcdctl " + flags + "put a 1", "OK"},
				[]string{"lab kill m2; lab until leader; etcdctl " + flags + "get a", "127.0.0.1:2379: connect: connection refused"},
				[]string{"lab start m2; lab wait 3s; etcdctl " + flags + "get a", "a\n1\n"},
			)
		})
	}
}
