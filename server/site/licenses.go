package site

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// This file collects the notices of what others wrote and this project
// hands on: Go modules linked into lab.wasm and the binary, npm packages
// bundled into the page. It reads what the build itself used, the module cache
// and node_modules, so nobody keeps a list by hand.

// LicensesAddress is where the site has the notices as plain text.
const LicensesAddress = "/licenses/notices.txt"

// Notice is one work with what its authors ask to be shown.
type Notice struct {
	Name    string // module or package
	Version string
	Where   string // what it is part of: lab.wasm, quorumlab, page
	Text    string // licence and notice files, whole
}

// program is something built of Go, with how it is built.
type program struct {
	where, dir, goos, goarch string
}

var programs = []program{
	{"lab.wasm", "./wasm", "wasip1", "wasm"},
	{"tools.wasm", "./wasm/internal/toolswasm", "wasip1", "wasm"},
	{"quorumlab", "./server/cmd/quorumlab", "", ""},
	{"worker", "./server/worker", "js", "wasm"},
}

// foreign is the template that prints a package's module, unless it is ours.
const foreign = `{{if .Standard}}std{{else if not .Module.Main}}{{.Module.Path}} {{.Module.Version}} {{.Module.Dir}}{{end}}`

// CollectNotices reads the notices of every program of the repository at root and of
// the npm packages named. A work without a licence file is an error: it must
// not be handed on.
func CollectNotices(root string, packages []string) ([]Notice, error) {
	found := map[string]*Notice{}
	for _, p := range programs {
		if err := p.collect(root, found); err != nil {
			return nil, err
		}
	}
	for _, name := range packages {
		notice, err := readPackage(filepath.Join(root, "static", "node_modules", filepath.FromSlash(name)))
		if err != nil {
			return nil, err
		}
		found[notice.Name] = notice
	}
	// The lab's kubeadm prints the help of the real one.
	all := []Notice{{Name: "kubeadm help text", Version: "1.35", Where: "lab.wasm"}}
	if err := all[0].read(filepath.Join(root, "lab", "kube", "kubeadm")); err != nil {
		return nil, err
	}
	for _, notice := range found {
		all = append(all, *notice)
	}
	slices.SortFunc(all, func(a, b Notice) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Version, b.Version))
	})
	return all, nil
}

// environment selects the program's platform, and for a WebAssembly module of the lab also its pinned compiler.
func (p program) environment() []string {
	env := os.Environ()
	if p.goos != "" {
		env = append(env, "GOOS="+p.goos, "GOARCH="+p.goarch)
	}
	if toolchain := os.Getenv("QUORUMLAB_LAB_TOOLCHAIN"); toolchain != "" && p.goos == "wasip1" {
		env = append(env, "GOTOOLCHAIN="+toolchain)
	}
	return env
}

func (p program) collect(root string, found map[string]*Notice) error {
	cmd := exec.Command("go", "list", "-deps", "-f", foreign, p.dir)
	cmd.Dir = root
	cmd.Env = p.environment()
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("licenses: go list %s: %w\n%s", p.dir, err, stderr.Bytes())
	}
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	slices.Sort(lines)
	for _, line := range slices.Compact(lines) {
		if err := p.add(root, line, found); err != nil {
			return err
		}
	}
	return nil
}

func (p program) add(root, line string, found map[string]*Notice) error {
	notice := &Notice{}
	dir := ""
	switch fields := strings.SplitN(line, " ", 3); {
	case line == "std":
		version, license, err := goLicense(root, p.environment())
		if err != nil {
			return err
		}
		notice.Name, notice.Version, dir = "Go's runtime and standard library", version, license
	case len(fields) == 3:
		notice.Name, notice.Version, dir = fields[0], fields[1], fields[2]
	default:
		return nil
	}
	key := notice.Name + " " + notice.Version // the lab and the server can have different versions of Go
	if earlier := found[key]; earlier != nil {
		earlier.Where += ", " + p.where
		return nil
	}
	notice.Where = p.where
	found[key] = notice
	return notice.read(dir)
}

// goLicense returns the toolchain's version and a directory that contains its license. Package managers such as apt
// and Homebrew move the license out of GOROOT. The golang.org/x modules carry the same text.
func goLicense(root string, env []string) (version, dir string, err error) {
	cmd := exec.Command("go", "env", "GOVERSION")
	cmd.Dir = root
	cmd.Env = env
	name, err := cmd.Output()
	if err != nil {
		return "", "", fmt.Errorf("licenses: go env: %w", err)
	}
	cmd = exec.Command("go", "list", "-f", "{{.Module.Dir}}", "golang.org/x/sync/errgroup")
	cmd.Dir = root
	module, err := cmd.Output()
	if err != nil {
		return "", "", fmt.Errorf("licenses: go list: %w", err)
	}
	return strings.TrimSpace(string(name)), strings.TrimSpace(string(module)), nil
}

func readPackage(dir string) (*Notice, error) {
	text, err := os.ReadFile(filepath.Join(dir, "package.json"))
	if err != nil {
		return nil, fmt.Errorf("licenses: %w", err)
	}
	var described struct{ Name, Version string }
	if err := json.Unmarshal(text, &described); err != nil {
		return nil, fmt.Errorf("licenses: %s: %w", dir, err)
	}
	notice := &Notice{Name: described.Name, Version: described.Version, Where: "page"}
	return notice, notice.read(dir)
}

// noticeFile matches the names under which licences and notices are kept.
var noticeFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|copyright)([.-].*)?$`)

func (n *Notice) read(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("licenses: %w", err)
	}
	var texts []string
	for _, entry := range entries {
		if entry.IsDir() || !noticeFile.MatchString(entry.Name()) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return fmt.Errorf("licenses: %w", err)
		}
		texts = append(texts, strings.TrimSpace(strings.ReplaceAll(string(text), "\r\n", "\n")))
	}
	if len(texts) == 0 {
		return fmt.Errorf("licenses: %s %s has no license file", n.Name, n.Version)
	}
	n.Text = strings.Join(texts, "\n\n")
	return nil
}

// NoticesText is all the notices as one plain text.
func NoticesText(notices []Notice) string {
	var out strings.Builder
	out.WriteString("Quorum Lab includes the following third-party software.\n")
	for _, n := range notices {
		rule := strings.Repeat("=", 78)
		fmt.Fprintf(&out, "\n%s\n%s %s (in %s)\n%s\n\n%s\n", rule, n.Name, n.Version, n.Where, rule, n.Text)
	}
	return out.String()
}
