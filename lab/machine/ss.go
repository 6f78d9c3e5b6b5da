package machine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/machine/shell"
)

// socketQuery is the command line of ss.
type socketQuery struct {
	listening, connected, processes, noHeader bool
	oneState                                  bool              // ss then omits the State column
	ports                                     map[string]string // sport and dport, as in ":2379"
}

func parseSocketQuery(args []string) (q socketQuery, ok bool) {
	q.connected, q.ports = true, map[string]string{}
	var flags, filter string
	for _, arg := range args {
		if long, isLong := strings.CutPrefix(arg, "--"); isLong {
			flags += map[string]string{"listening": "l", "all": "a", "processes": "p", "no-header": "H"}[long]
		} else if strings.HasPrefix(arg, "-") {
			flags += arg
		} else {
			filter += " " + arg
		}
	}
	q.listening, q.processes = strings.ContainsAny(flags, "la"), strings.Contains(flags, "p")
	q.connected, q.noHeader = !q.listening || strings.Contains(flags, "a"), strings.Contains(flags, "H")
	words := strings.Fields(strings.NewReplacer("(", " ", ")", " ", "=", " ", ":", " ").Replace(filter))
	for pair := range slices.Chunk(words, 2) {
		_, notNumber := strconv.ParseUint(pair[len(pair)-1], 10, 16)
		switch state := strings.Join(pair, " "); {
		case state == "state established", state == "state listening":
			q.oneState, q.connected, q.listening = true, pair[1] == "established", pair[1] == "listening"
		case (pair[0] == "sport" || pair[0] == "dport") && notNumber == nil:
			q.ports[pair[0]] = ":" + pair[1]
		default:
			return q, false
		}
	}
	return q, true
}

// ss is ss and netstat, for TCP.
func (m *Machine) ss(p *shell.Process) int {
	q, ok := parseSocketQuery(p.Args[1:])
	if !ok {
		return p.Misuse("the lab simulates only the filters state established, state listening, sport = :PORT and dport = :PORT")
	}
	row := func(state string, received, sent any, local, peer, process string) {
		if !q.oneState {
			fmt.Fprintf(p.Stdout, "%-7s", state)
		}
		fmt.Fprintln(p.Stdout, strings.TrimRight(fmt.Sprintf("%-7v%-7v%21s%18s %s", received, sent, local, peer, process), " "))
	}
	socket := func(state string, backlog int, local, peer, process string) {
		if strings.HasSuffix(local, q.ports["sport"]) && strings.HasSuffix(peer, q.ports["dport"]) {
			row(state, 0, backlog, local, peer, process)
		}
	}
	if !q.noHeader {
		row("State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process")
	}
	if q.listening {
		socket("LISTEN", 128, "0.0.0.0:22", "0.0.0.0:*", `users:(("sshd",pid=612,fd=3))`)
		for _, one := range m.Processes() {
			if listening := m.Fleet.programs[one.Name].Listening; listening != nil {
				for i, at := range listening(m) {
					socket("LISTEN", 4096, at, "0.0.0.0:*", fmt.Sprintf("users:((%q,pid=%d,fd=%d))", one.Name, one.PID, 3+i))
				}
			}
		}
	}
	if q.connected {
		for _, ends := range m.Host.Connections() {
			socket("ESTAB", 0, ends[0].String(), ends[1].String(), "")
		}
		if q.processes && !q.listening {
			p.Fail("the lab does not simulate which process owns a connection")
		}
	}
	return 0
}
