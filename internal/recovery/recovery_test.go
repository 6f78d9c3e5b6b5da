package recovery

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/etcdversion"
)

// bash runs commands in a new directory that has some files, after the script's definitions.
func bash(t *testing.T, files map[string]string, commands string) string {
	t.Helper()
	if exec.Command("bash", "-c", "shopt -s inherit_errexit").Run() != nil {
		if os.Getenv("CI") != "" {
			t.Fatal("Bash 4.4 or later is missing")
		}
		t.Skip("Bash 4.4 or later is missing")
	}
	dir := t.TempDir()
	script := strings.Replace(Script(), "\nmain \"$@\"\n", "\nexec 3>&1 4>&1\n"+commands+"\n", 1)
	if err := os.WriteFile(filepath.Join(dir, FileName), []byte(script), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command("bash", FileName)
	cmd.Dir = dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}
	output, _ := cmd.CombinedOutput() // the output shows a failure
	return string(output)
}

func TestEveryPartIsIncluded(t *testing.T) {
	files, _ := fs.Glob(sources, "script/*.sh")
	var want []string
	for _, part := range slices.Sorted(slices.Values(parts)) {
		want = append(want, "script/"+part+".sh")
	}
	if !slices.Equal(files, want) {
		t.Errorf("the files are %v, but the parts are %v", files, want)
	}
}

func TestEveryProcedureIsComplete(t *testing.T) {
	for procedure := range strings.FieldsSeq(bash(t, nil, `echo "$PROCEDURES ${!STEPS[*]}"`)) {
		steps := Steps(procedure)
		if steps == nil || !strings.Contains(Script(), "\nplan_"+strings.ReplaceAll(procedure, "-", "_")+"() {") {
			t.Errorf("%s lacks steps or a plan", procedure)
		}
		for _, step := range steps {
			if step.Sentence == "" || !strings.Contains(step.Source, "step_"+strings.ReplaceAll(step.Name, "-", "_")+"() {") {
				t.Errorf("the step %s of %s lacks a sentence or its source", step.Name, procedure)
			}
		}
	}
	if swap := Steps("restore")[2].Source; !strings.Contains(swap, "host_set_aside() {") || strings.Contains(swap, "host_prepare") {
		t.Errorf("the source of swap is\n%s", swap)
	}
}

func TestTheScriptNamesTheTestedVersions(t *testing.T) {
	want := Version() + " " + etcdversion.Default.Series() + " " + etcdversion.Newest.Series() + "\n"
	if got := bash(t, nil, `echo "$VERSION $TESTED_VERSIONS"`); got != want || strings.Contains(got, "source") {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSettingsAsPeopleSaveThem(t *testing.T) {
	const clean = "a b c 30\n"
	for text, want := range map[string]string{
		"HOSTS=\"a b c\"\nWAIT=30\n":                              clean,
		"\ufeffHOSTS=\"a b c\"\r\n\r\nWAIT=30\r\n":                clean,
		"# ours\n  export hosts = 'a, b,c' # all\nwait=30 # s":    clean,
		"HOSTS=a b c  \nWAIT=30\t\n":                              clean,
		"HOSTS=(a b c)\nWAIT=\"30\"":                              clean,
		"HOSTS=“a b c”":                                           ":1: HOSTS: '“a' is not a host name",
		"HOSTS=\"a b c":                                           ":1: put one pair of straight quotes",
		"HOSTS=\"a b a\"":                                         ":1: HOSTS: a is listed twice",
		"HOSTS=\"a -oProxyCommand=x\"":                            "is not a host name",
		"HOSTS=\"$(touch x)\"":                                    "is not a host name",
		"HOSTS=a\nHOSTS=b":                                        ":2: HOSTS is set twice",
		"HOSTS=a\n\nHOST=b":                                       ":3: there is no setting HOST",
		"HOSTS=a\nWAIT=2m":                                        ":2: WAIT must be a positive whole number",
		"HOSTS=a\nETCDCTL_CERT=$PKI/a.crt":                        ":2: ETCDCTL_CERT: cannot read the file '$PKI/a.crt'",
		"HOSTS=a\nETCDCTL_CERT=~/etcd-recover.conf":               "set both ETCDCTL_CERT and ETCDCTL_KEY",
		"HOSTS: a b c":                                            ":1: expected NAME=VALUE",
		"\xff\xfeH\x00O\x00S\x00T\x00S\x00=\x00a\x00\r\x00\n\x00": "saved as UTF-8",
		"WAIT=30": "HOSTS must list",
	} {
		got := bash(t, map[string]string{"etcd-recover.conf": text}, `read_settings; echo "${HOSTS[*]} $WAIT"`)
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestAWrongCommandLineIsRefused(t *testing.T) {
	for line, want := range map[string]string{
		"":                                   "name a command",
		"restore a.db":                       "Try: bash etcd-recover.sh plan restore",
		"run":                                "Name one of these: recover-without-quorum",
		"run restor a.db":                    "there is no procedure restor",
		"run restore":                        "expected: bash etcd-recover.sh run restore SNAPSHOT",
		"run restore a.db b.db":              "expected:",
		"run defragment a":                   "expected:",
		"run replace-member":                 "expected:",
		"run restore a.db --exclude a":       "restore has no option --exclude",
		"run restore a.db --gone":            "--gone needs a value",
		"status --force":                     "there is no option --force",
		"run fence-site a,b --gone=c --yes":  "fence-site a b --gone c\n",
		"plan restore 'a b' --no-checksum":   "restore a\\ b --no-checksum\n",
		"run restore a --gone b --gone c,d":  "restore a --gone b,c,d\n",
		"run replace-member 'a;touch other'": "is not a host name",
	} {
		if got := bash(t, nil, "parse_command_line "+line+"; check_arguments; typed_arguments"); !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}

func TestEffectiveSettings(t *testing.T) {
	const manifest = `spec:
  containers:
    - name: etcd
      image: "registry.k8s.io/etcd:v3.6.5-0@sha256:1f"
      env:
        - value: "8589934592"
          name: ETCD_QUOTA_BACKEND_BYTES
      command:
      - /usr/local/bin/etcd
      # - --force-new-cluster=true
      args:
        - '--data-dir=/data/a/'
        - --name
        - cp
      volumeMounts:
        - name: data
          mountPath: /data
  volumes:
    - name: data
      hostPath:
        path: /mnt/restored/
`
	const config = "name: 'a' # ours\r\nwal-dir:\r\nlog-outputs:\r\n  - stderr\r\npeer-transport-security:\r\n  cert-file: \"/p.crt\"\r\n"
	files := map[string]string{"etcd.yaml": manifest, "config.yaml": config, "env": " ETCD_NAME = \"a b\" \r\n"}
	for command, want := range map[string]string{
		`host_settings $'ETCD_NAME=a\nETCD_WAL_DIR=\nPATH=/' --data-dir /d --pre-vote -name=b`: "data-dir /d\nname b\npre-vote true\n",
		`host_settings ETCD_CONFIG_FILE=config.yaml --name=b`:                                  "config-file config.yaml\nname a\npeer-cert-file /p.crt\n",
		`host_read_environment_file env`:                                                       "ETCD_NAME=a b\n",
		`host_inspect_pod etcd.yaml | grep -E '^(next|data|version|problem)'`: "data /mnt/restored/a\nnext.data-dir /data/a/\nnext.name cp\n" +
			"next.quota-backend-bytes 8589934592\nversion 3.6.5\n",
		`host_inspect_files 'data-dir /inside' '/data /mnt' | grep problem`: "problem its data-dir, '/inside', must be an absolute path on this host, without spaces\n",
		`host_inspect_unit etcd 'ExecStart={ path=/bin/bash ; argv[]=/bin/bash -c etcd ; }' '' | grep problem`: "problem the unit etcd runs '/bin/bash', " +
			"and not etcd itself, so the settings of its next start are unknown\n",
	} {
		if got := bash(t, files, command+" | sort"); got != want {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}

func TestShellCheck_slow(t *testing.T) {
	if _, err := exec.LookPath("shellcheck"); err != nil {
		if os.Getenv("CI") != "" {
			t.Fatal(err)
		}
		t.Skip("shellcheck is missing: run make tools")
	}
	cmd := exec.Command("shellcheck", "--format=gcc", "-")
	cmd.Stdin = strings.NewReader(Script())
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v, in the lines of `quorumlab procedure script`:\n%s", err, output)
	}
}
