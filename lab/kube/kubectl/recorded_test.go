package kubectl

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
)

const recordings = "../../testdata/kubernetes/"

// still is a server whose objects never change: those that the recordings begin with.
type still struct{ objects []object.Object }

func (s *still) Close() {}

func (s *still) Watch(ctx context.Context, _ *rest.Request, _ func(string, object.Object) error) error {
	<-ctx.Done()
	return ctx.Err()
}

func (s *still) Ask(_ context.Context, r *rest.Request) (*rest.Answer, error) {
	reply := func(code int, o object.Object) (*rest.Answer, error) {
		return &rest.Answer{Code: code, Type: "application/json", Body: o.Encode()}, nil
	}
	for _, t := range resource.Types {
		if t.Folder == "-" {
			continue
		}
		var items object.List
		labels, err := object.ParseSelector(r.Query.Get("labelSelector"))
		if err != nil {
			return reply(400, object.Refuse(400, "BadRequest", "%s", err).Object())
		}
		for _, o := range s.objects {
			if o.Kind() != t.Kind || o.APIVersion() != t.APIVersion() {
				continue
			}
			if r.Path == t.Path(o.Namespace(), o.Name()) {
				return reply(200, o)
			}
			if (r.Path == t.Path(o.Namespace(), "") || r.Path == t.Path("", "")) && labels.Matches(o.Labels()) && chosen(r.Query.Get("fieldSelector"), o) {
				items = append(items, object.Map(o.Clone()))
			}
		}
		namespace, rest, _ := strings.Cut(strings.TrimPrefix(r.Path, t.Path("", "")[:strings.LastIndex(t.Path("", ""), "/")]+"/namespaces/"), "/")
		if r.Path == t.Path("", "") || !t.Cluster && rest == t.Plural && r.Path == t.Path(namespace, "") {
			return reply(200, object.Object{"kind": t.Kind + "List", "apiVersion": t.APIVersion(), "metadata": object.Map{"resourceVersion": "700"}, "items": items})
		}
		if name := path.Base(r.Path); r.Path == t.Path("", name) || r.Path == t.Path(namespace, name) {
			return reply(404, object.Refuse(404, "NotFound", "%s %q not found", t.Name(), name).Object())
		}
	}
	if r.Path == "/apis" {
		return reply(200, object.Object{"groups": object.List{}})
	}
	return &rest.Answer{Code: 404, Type: "text/plain", Body: []byte("404 page not found")}, nil
}

func chosen(fields string, o object.Object) bool {
	s, err := object.ParseSelector(fields)
	for _, one := range s {
		if is := o.Text(strings.Split(one.Key, ".")...) == one.Values[0]; is != (one.Op == "=") {
			return false
		}
	}
	return err == nil
}

func cluster(t *testing.T) *still {
	file, err := os.Open(recordings + "objects.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	s := &still{}
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		o, err := object.Parse(lines.Bytes())
		if err != nil {
			t.Fatal(err)
		}
		s.objects = append(s.objects, o)
	}
	slices.SortStableFunc(s.objects, func(a, b object.Object) int {
		return cmp.Or(strings.Compare(a.Namespace(), b.Namespace()), strings.Compare(a.Name(), b.Name()))
	})
	return s
}

// normal gives what of an output does not vary from run to run.
func normal(t *testing.T) func(string) string {
	text, err := os.ReadFile("../../observe/scenario/kubernetes.json")
	if err != nil {
		t.Fatal(err)
	}
	var given struct {
		Rules []struct{ Pattern, Replace string }
	}
	if err := json.Unmarshal(text, &given); err != nil {
		t.Fatal(err)
	}
	group := regexp.MustCompile(`\$(\d)`)
	return func(s string) string {
		for _, r := range given.Rules {
			s = regexp.MustCompile("(?m)"+r.Pattern).ReplaceAllString(s, group.ReplaceAllString(r.Replace, "$${$1}"))
		}
		return s
	}
}

// begun is later than all objects of the recordings.
var begun = time.Date(2026, 12, 17, 21, 19, 0, 0, time.UTC)

func newShell(t *testing.T, server conn) *shell.Shell {
	fs := files.New(time.Now)
	_ = fs.MkdirAll("/root/.kube", 0o755)
	_ = fs.WriteFile("/root/.kube/config", kubeconfig.Write("https://127.0.0.1:6443", "kubernetes-admin", []byte("a"), []byte("b"), []byte("c")), 0o600)
	sh := shell.New(shell.Config{
		Files: fs, Home: "/root", Sleep: time.Sleep, Now: func() time.Time { return begun },
		Commands: map[string]shell.Command{"kubectl": command(nil, func(*kubeconfig.Context) conn { return server })},
	})
	t.Cleanup(sh.Close)
	return sh
}

func TestRecorded(t *testing.T) {
	server, same := cluster(t), normal(t)
	for _, name := range []string{"get-formats", "usage-errors", "health"} {
		text, err := os.ReadFile(recordings + name + ".jsonl")
		if err != nil {
			t.Fatal(err)
		}
		synctest.Test(t, func(t *testing.T) {
			sh := newShell(t, server)
			for line := range bytes.Lines(text) {
				var step struct {
					Cmd, Stdout, Stderr string
					Exit                int
				}
				if err := json.Unmarshal(line, &step); err != nil {
					t.Fatal(err)
				}
				if !strings.HasPrefix(step.Cmd, "kubectl") || skipped(step.Cmd) {
					continue
				}
				var out, errs bytes.Buffer
				code := sh.Run(t.Context(), step.Cmd, shell.Stdio{Out: &out, Err: &errs})
				if same(out.String()) != same(step.Stdout) || same(errs.String()) != same(step.Stderr) || code != step.Exit {
					t.Errorf("%s: %s\n%s\n2> %s(exit %d), want\n%s\n2> %s(exit %d)", name, step.Cmd, out.String(), errs.String(), code, step.Stdout, step.Stderr, step.Exit)
				}
			}
		})
	}
}

// skipped are commands whose answer is not in the objects, and those of others.
func skipped(cmd string) bool {
	for _, part := range []string{
		"leases -A", "events", "get endpoints", "spec.color", // they go on, have a warning, or are refused
		" -s ", "--raw", "get cs", "componentstatuses", "version", "auth", "namespaced=false", "--as=",
		"kubectl create", "kubectl apply", "kubectl run", "kubectl scale", "kubectl delete", "kubectl rollout", "kubectl set", "kubectl expose", "kubectl label", "kubectl patch",
		"kubectl logs", "kubectl exec", "kubectl cordon", "kubectl drain", "kubectl describe",
	} {
		if strings.Contains(cmd, part) {
			return true
		}
	}
	return false
}
