package etcdconfig

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/etcdversion"
)

func load(minor int, args, environ, file string) (*Config, error) {
	c, err := Load(Source{
		Version: etcdversion.Version{Minor: minor}, Args: strings.Fields(args), Environ: strings.Fields(environ),
		ReadFile: func(string) ([]byte, error) { return []byte(file), nil },
	})
	if err != nil {
		return nil, err
	}
	return c, c.Validate()
}

// The files in testdata list the flags that the source of each release defines.
func TestTableMatchesReleases(t *testing.T) {
	for _, release := range etcdversion.Releases() {
		version, _ := etcdversion.Parse(release)
		want, err := os.ReadFile("testdata/flags-" + release + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range Flags() {
			if f.In(version) {
				got = append(got, f.Name)
			}
		}
		if !slices.Equal(got, strings.Fields(string(want))) {
			t.Errorf("the flags of %s differ from testdata: %v", release, got)
		}
	}
}

func TestDefaultsAreValid(t *testing.T) {
	for _, f := range Flags() {
		if f.Default == "" {
			continue
		}
		if c, err := load(f.Since, "--"+f.Name+"="+f.Default, "", ""); err != nil || len(c.Notices) > 0 {
			t.Errorf("--%s=%s: %v, %+v", f.Name, f.Default, err, c)
		}
	}
}

func TestUnsimulatedOptionsPrintOneNotice(t *testing.T) {
	restricted := map[string]string{"auth-token": "simple", "log-format": "json", "logger": "zap", "v2-deprecation": "gone"}
	expect := func(name string, minor int, args, environ, file string) {
		c, err := load(minor, args, environ, file)
		if needsAnotherOption := strings.Contains(fmt.Sprint(err), "must be set") ||
			strings.Contains(fmt.Sprint(err), "requires enabling"); needsAnotherOption {
			err = nil
		}
		if err != nil || len(c.Notices) != 1 || !strings.Contains(c.Notices[0], "does not simulate "+name+";") {
			t.Errorf("3.%d with %q %q %q: got %v, %+v", minor, args, environ, file, err, c)
		}
	}
	for _, f := range Flags() {
		for minor := f.Since; minor <= f.Until && !f.Simulated; minor++ {
			value := map[string]string{"bool": "false", "string": "x", "[]string": "x"}[f.fileType()]
			value = cmp.Or(restricted[f.Name], value, "0")
			expect("--"+f.Name, minor, "--"+f.Name+"="+value, "", "")
			expect("--"+f.Name, minor, "", "ETCD_"+strings.ToUpper(strings.ReplaceAll(f.Name, "-", "_"))+"="+value, "")
			if f.fileType() == "[]string" {
				value = "[" + value + "]"
			}
			if file := f.Name + ": " + value; fileKeys()[clientSection+"."+f.Name] != "" {
				expect("--"+f.Name, minor, "--config-file=f", "", clientSection+": {"+file+"}")
			} else if !slices.Contains(flagsOnly, f.Name) {
				expect("--"+f.Name, minor, "--config-file=f", "", file)
			}
		}
	}
	for _, g := range Default().allGates() {
		if !g.Simulated() {
			expect("the feature gate "+g.Name, g.since, "--feature-gates="+g.Name+"=true", "", "")
		}
	}
}

func TestFileReplacesFlagsAndVariables(t *testing.T) {
	c, err := load(6, "--name flag", "ETCD_CONFIG_FILE=f ETCD_DATA_DIR=env", `
wal-dir:
corrupt-check-time: 5000000000
cert-file: misplaced
peer-transport-security: {cert-file: p.crt, allowed-cn: [a, b], auto-tls: true}`)
	if err != nil {
		t.Fatal(err)
	}
	if c.Name != "default" || c.DataDir != "" || c.CorruptCheckTime != 5*time.Second || c.Client != (TLS{}) ||
		c.Peer != (TLS{CertFile: "p.crt", AllowedCNs: "a,b", Auto: true}) ||
		!slices.Contains(c.Warnings, "ignoring unknown key cert-file in f (a real etcd does not log this)") {
		t.Errorf("got %+v", c)
	}
}

func TestErrorsAndWarnings(t *testing.T) {
	for _, test := range []struct {
		minor                     int
		args, environ, file, want string
	}{
		{5, "--feature-gates=A=true", "", "", "not defined: -feature-gates"},
		{6, "--enable-v2", "", "", "not defined: -enable-v2"},
		{6, "--experimental-corrupt-check-time 1h", "", "", "Use '--corrupt-check-time' instead"},
		{7, "--experimental-corrupt-check-time 1h", "", "", "not defined: -experimental"},
		{7, "", "ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=1h", "", "unrecognized environment variable"},
		{6, "--corrupt-check-time 1h --experimental-corrupt-check-time 1h", "", "", "cannot set"},
		{6, "--feature-gates InitialCorruptCheck=true --experimental-initial-corrupt-check", "", "", "cannot specify both"},
		{6, "--feature-gates PriorityRequest=true", "", "", "unrecognized feature gate"},
		{6, "--pre-vote false", "", "", "\"false\" is not a valid flag"},
		{6, "--name a", "ETCD_NAME=a", "", "conflicting environment variable"},
		{6, "", "ETCD_MAX_WALS=many", "", `invalid value "many" for ETCD_MAX_WALS`},
		{6, "--listen-peer-urls http://db:2380", "", "", "expected IP in URL"},
		{6, "--listen-peer-urls ,", "", "", "URL scheme must be"},
		{6, "--auto-compaction-retention 1d", "", "", "error parsing CompactionRetention"},
		{6, "--auto-compaction-mode daily", "", "", "unknown auto-compaction-mode"},
		{6, "--log-level loud", "", "", "unrecognized level"},
		{6, "--cipher-suites ROT13", "", "", "unexpected TLS cipher suite"},
		{6, "--config-file f", "", "a: b: c", "error converting YAML"},
		{6, "--config-file f", "", "corrupt-check-time: 1h", "cannot unmarshal string"},
		{6, "grpc-proxy start", "", "", "does not simulate etcd grpc-proxy"},
	} {
		t.Run(test.want, func(t *testing.T) {
			c, err := load(test.minor, test.args, test.environ, test.file)
			got := fmt.Sprint(err)
			if err == nil {
				got = strings.Join(c.Warnings, "\n")
			}
			if !strings.Contains(got, test.want) {
				t.Errorf("got %q", got)
			}
		})
	}
}
