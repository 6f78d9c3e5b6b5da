package shell

import (
	"bytes"
	"cmp"
	"strings"
	"testing"
	"testing/synctest"

	"quorumlab/lab/disk/files"
)

// large is a little more than the limit for a file and for what a utility keeps.
const large = files.MaxFileBytes + 1<<20

// A command that meets a limit must deliver all of the data, or fail with a message and leave its source intact.
func TestLimitsNeverTruncateSilently_slow(t *testing.T) {
	const tooLarge, exhausted = "File too large", "memory exhausted"
	line := strings.Repeat("x", 1023) + "\n"
	packed := bytes.Repeat(compress([]byte(strings.Repeat(line, 1<<10))), large>>20) // gzip members concatenate
	synctest.Test(t, func(t *testing.T) {
		term := newTerminal(t, func(c *Config) {
			machine, err := c.Files.Machine("/machine") // its large files take no memory
			if err != nil {
				t.Fatal(err)
			}
			c.Login = func(string) Login { return Login{machine, root, "/tmp"} }
			c.Reach = func(_, name string) (string, error) { return name, nil } // enables vi and scp
			c.Boots = func(string) int { return 1 }
			if err := machine.WriteFile("/tmp/a.gz", packed, 0o644); err != nil {
				t.Fatal(err)
			}
			c.Commands["careless"] = func(p *Process) int { _, _ = p.Stdout.Write(make([]byte, large)); return 0 }
		})
		defer term.shell.Close()
		term.run("fallocate -l 17M big; echo old > old; cp a.gz big.tgz")
		const bigIsIntact, oldIsIntact = "[ $(stat -c %s big) = 17825792 ]", "[ $(cat old) = old ]"
		for _, c := range []struct{ command, message, after string }{
			{"gunzip a.gz", tooLarge, "[ -s a.gz -a ! -e a ]"},
			{"zcat a.gz > out", tooLarge, ""},
			{"tar xzf big.tgz", tooLarge, ""},
			{"tar cf a.tar big", tooLarge, ""},
			{"gzip big", tooLarge, "[ ! -e big.gz ] && " + bigIsIntact},
			{"gzip -c big", exhausted, ""},
			{"cp big copy", tooLarge, "[ ! -e copy ]"},
			{"install big copy", tooLarge, "[ ! -e copy ]"},
			{"scp big other:old", tooLarge, oldIsIntact},
			{"cat big > out", tooLarge, ""},
			{"{ cat big; true; } > out", tooLarge, ""},
			{"careless > out", tooLarge, ""},
			{"(exec > out 2>&1; careless; true)", "lost: /tmp/out: " + tooLarge, ""},
			{"exec 3> out; cat big >&3 2>&3", "lost: /tmp/out: " + tooLarge, "exec 3>&-; true"},
			{"wc -c <(careless)", tooLarge, ""},
			{"tee out < big > /dev/null", "file too large", ""},
			{"dd if=big of=out bs=1M", tooLarge, ""},
			{"dd of=old bs=1M seek=17 count=0", tooLarge, oldIsIntact},
			{"zcat a.gz | cat -n | uniq - out", tooLarge, ""},
			{"zcat a.gz | sort -o old", exhausted, oldIsIntact},
			{"zcat a.gz | paste", exhausted, ""},
			{"zcat a.gz | mapfile -t lines", "larger than 256 KiB", ""},
			{"base64 big", exhausted, ""},
			{"jq . big", exhausted, ""},
			{"tail -c 1 big", exhausted, ""},
			{"read a b < big", "longer than 256 KiB", ""},
			{"x=$(cat big)", "larger than 256 KiB", ""},
			{"cat <<< $(zcat a.gz)", "larger than 256 KiB", ""},
			{"sh < big", "longer than 256 KiB", ""},
			{"vi -c wq big", tooLarge, bigIsIntact},
			{"vi old < big", "longer than 256 KiB", oldIsIntact},
			{"sed -i 'r big' old", tooLarge, oldIsIntact},
			{"zcat a.gz | head -c 9000000 > half; sed -i -e 'r half' -e 'r half' old", tooLarge, oldIsIntact},
			{"seq 677 | split -l 1", "suffixes exhausted", "[ $(cat xzz) = 676 ]"},
			{"(for i in $(seq 99); do pushd . >/dev/null || exit; done)", "stack full", ""},
		} {
			if out, status := term.run(c.command); status == 0 || !strings.Contains(out, c.message) {
				t.Errorf("%s: status %d, and no %q in %.200q", c.command, status, c.message, out)
			}
			if _, status := term.run(cmp.Or(c.after, "true")); status != 0 {
				t.Errorf("%s: afterwards, %s is false", c.command, c.after)
			}
		}
		for command, want := range map[string]string{
			"zcat a.gz | wc -c":                            "17825792",
			"gzip -t a.gz && echo intact":                  "intact",
			"paste half | wc -l":                           "8790",
			"head -c -1 half | wc -c":                      "8999999",
			"mapfile -n 2 lines < half; echo ${#lines[@]}": "2",
		} {
			if out, _ := term.run(command); out != want+"\n" {
				t.Errorf("%s: got %.200q, want %s", command, out, want)
			}
		}
	})
}

func TestALargeImportSurvivesGzip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		term := newTerminal(t, nil)
		defer term.shell.Close()
		data := append(make([]byte, large), "end"...)
		if err := term.fs.Import("/home/learner/snapshot.db", bytes.Clone(data), 0o600); err != nil {
			t.Fatal(err)
		}
		out, status := term.run("gzip snapshot.db && gunzip snapshot.db.gz")
		if got, _ := term.fs.ReadShared("/home/learner/snapshot.db"); status != 0 || !bytes.Equal(got, data) {
			t.Errorf("status %d, %d of %d bytes: %s", status, len(got), len(data), out)
		}
	})
}
