package cluster

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/observe/monitor"
)

const rulesFile = "../../static/public/etcd-lab.rules.yml"

// alertScenarios together make every rule fire. Each line of a script must finish within a minute.
var alertScenarios = []struct{ name, flags, script, fires string }{
	{"healthy", "--metrics=extensive", "write 12", ""},
	// The leader's sends fail only once its stream has timed out.
	{"partition", "", "lab partition follower; sleep 58\nsleep 58\nsleep 5; lab heal; sleep 14", "etcdMembersDown etcdNoLeader"},
	{"quorum loss", "", "lab kill m2 m3; write 26; lab start m2 m3; sleep 14",
		"etcdMembersDown etcdInsufficientMembers etcdNoLeader etcdHighNumberOfFailedProposals"},
	{"elections", "", strings.Repeat("lab pause leader; sleep 5; lab resume all; sleep 2\n", 8),
		"etcdHighNumberOfLeaderChanges"},
	{"slow network", "--metrics=extensive", "lab latency 60ms; write 8; lab latency 110ms; write 22",
		"etcdMemberCommunicationSlow etcdGRPCRequestsSlow"},
	{"slow disk", "", "for ms in 50 100 200 300 600 1100; do lab disk follower slow ${ms}ms; write 4; done; write 16",
		"etcdHighFsyncDurations etcdHighCommitDurations"},
	{"quota", "--quota-backend-bytes=500000", "lab load --writes 150 --size 4000; write 22",
		"etcdDatabaseQuotaLowSpace etcdExcessiveDatabaseGrowth etcdHighNumberOfFailedGRPCRequests"},
	{"fragmentation", "", `for i in 1 2 3; do lab load --writes 10 --size 20000; done; etcdctl compact 31
		sleep 16; etcdctl defrag --cluster; sleep 4`, "etcdDatabaseHighFragmentationRatio"},
}

// writeFunction starts one write per second for $1 seconds, whether or not earlier ones have finished.
const writeFunction = `export ETCDCTL_ENDPOINTS=m1:2379
	write() { for i in $(seq $1); do etcdctl put k v >/dev/null 2>&1 & sleep 1; done; }; `

// After every scrape, Prometheus must have the same pending and firing alerts as the lab, with the same labels.
func TestAlertsAgreeWithPromtool_slow(t *testing.T) {
	fired := map[*monitor.Rule]bool{}
	var tests []any
	for _, scenario := range alertScenarios {
		run := exportedRun{series: map[string]map[int]float64{}}
		tell(t, 3, func(s *story) {
			if scenario.flags != "" {
				s.sh("lab kill all; for m in m1 m2 m3; do lab start $m " + scenario.flags + "; done; sleep 15")
			}
			s.StartMonitoring()
			s.AfterTick = func(int64) { run.observe(s.World) }
			for line := range strings.Lines("sleep 3\n" + scenario.script) {
				s.sh(writeFunction + line)
			}
			s.AfterTick = nil
		})
		missing := strings.Fields(scenario.fires)
		for _, alert := range slices.Concat(run.alerts...) {
			if scenario.fires == "" {
				t.Errorf("%s: unexpected alert %s", scenario.name, alert.Name)
			} else if alert.State() == "firing" {
				fired[alert.Rule] = true
				missing = slices.DeleteFunc(missing, func(name string) bool { return name == alert.Name })
			}
		}
		if len(missing) > 0 {
			t.Errorf("%s: %v did not fire", scenario.name, missing)
		}
		tests = append(tests, map[string]any{
			"name": scenario.name, "interval": monitor.Interval,
			"input_series": run.inputSeries(), "promql_expr_test": run.expectations(),
		})
	}
	for _, rule := range monitor.Rules {
		if !fired[rule] {
			t.Errorf("no scenario fires %s (%s)", rule.Name, rule.Severity)
		}
	}
	runPromtool(t, tests)
}

func runPromtool(t *testing.T, tests []any) {
	if _, err := exec.LookPath("promtool"); err != nil && os.Getenv("CI") == "" {
		t.Skip("promtool is not installed; run .ci/install-tools")
	}
	rules, err := filepath.Abs(rulesFile)
	if err != nil {
		t.Fatal(err)
	}
	suite, err := yaml.Marshal(map[string]any{
		"rule_files": []string{rules}, "evaluation_interval": monitor.Interval, "tests": tests,
	})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "alerts.yml")
	if err := os.WriteFile(file, suite, 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("promtool", "test", "rules", file).CombinedOutput(); err != nil {
		t.Errorf("promtool: %v\n%s", err, out)
	}
}

// exportedRun holds the samples and alerts of a run, indexed by the number of the scrape.
type exportedRun struct {
	due    time.Time
	series map[string]map[int]float64
	alerts [][]monitor.Alert
}

func (r *exportedRun) observe(w *World) {
	if r.due.Equal(w.monitoring.due) {
		return
	}
	r.due = w.monitoring.due
	for _, scrape := range w.monitoring.latest {
		values := exposition(scrape.Samples)
		values["up{}"] = float64(min(1, len(scrape.Samples)))
		for name, value := range values {
			name = strings.Replace(name, "{", fmt.Sprintf(`{job="etcd",instance=%q,`, scrape.Member), 1)
			if r.series[name] == nil {
				r.series[name] = map[int]float64{}
			}
			r.series[name][len(r.alerts)] = value
		}
	}
	r.alerts = append(r.alerts, w.Monitor().Alerts())
}

// labelSet formats names and values, and omits empty values.
func labelSet(pairs ...string) string {
	var labels []string
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			labels = append(labels, fmt.Sprintf("%s=%q", pair[0], pair[1]))
		}
	}
	return "{" + strings.Join(labels, ",") + "}"
}

// exposition names samples as /metrics does, without grpc_service. It assumes that all calls were unary.
func exposition(samples map[member.Series]member.Sample) map[string]float64 {
	values := map[string]float64{}
	for s, sample := range samples {
		labels := []string{"To", s.To}
		if s.Method != "" {
			labels = []string{"grpc_code", s.Code, "grpc_method", s.Method, "grpc_type", "unary"}
		}
		if sample.Bounds == nil {
			values[s.Name+labelSet(labels...)] = sample.Values[0]
		}
		for i, bound := range sample.Bounds {
			values[s.Name+"_bucket"+labelSet(append(labels, "le", fmt.Sprint(bound))...)] = sample.Values[i]
		}
	}
	return values
}

func (r *exportedRun) inputSeries() (all []any) {
	for name, points := range r.series {
		values := slices.Repeat([]string{"stale"}, len(r.alerts))
		for i, value := range points {
			values[i] = fmt.Sprintf("%.0f", value)
		}
		all = append(all, map[string]string{"series": name, "values": strings.Join(values, " ")})
	}
	return all
}

func (r *exportedRun) expectations() (all []any) {
	for i, alerts := range r.alerts {
		var samples []any
		for _, a := range alerts {
			samples = append(samples, map[string]any{"value": 1, "labels": labelSet("alertname", a.Name,
				"alertstate", a.State(), "severity", a.Severity, "instance", a.Member, "To", a.To, "grpc_method", a.Method)})
		}
		all = append(all, map[string]any{
			"expr":        "sum without (job, grpc_type) (ALERTS)",
			"eval_time":   time.Duration(i) * monitor.Interval,
			"exp_samples": samples,
		})
	}
	return all
}
