package runner

import (
	"errors"
	"maps"
	"os"
	"regexp"
	"strings"
	"sync"
	"time"
)

const (
	manifestFile    = "/etc/kubernetes/manifests/etcd.yaml"
	unitFile        = "/etc/systemd/system/etcd.service"
	environmentFile = "/etc/etcd/etcd.env"

	restartDelay = 5 * time.Second // the unit's RestartSec
	// checkInterval delays the effect of a moved manifest, so a script that does not wait for it fails.
	checkInterval = time.Second
)

var (
	etcdImage       = regexp.MustCompile(`(image: \S*etcd:)([0-9.]+)`)
	manifestFlag    = regexp.MustCompile(`(?m)^ +- --([a-z-]+)=(.*)$`)
	environmentFlag = regexp.MustCompile(`(?m)^ETCD_([A-Z_]+)="?(.*?)"?$`)
)

// service stands in for systemd or the kubelet. It runs etcd while the unit is active or the manifest is in place.
type service struct {
	*member
	staticPod bool

	control         sync.Mutex // held while the process starts or stops, and for the fields below
	enabled, active bool
	nextStart       time.Time
}

func (s *service) supervise() {
	for range time.Tick(checkInterval) {
		s.apply(func() {})
	}
}

// apply makes a change, and then starts or stops etcd to match. As with `systemctl --no-block`, only the log shows that a
// start has failed.
func (s *service) apply(change func()) {
	s.control.Lock()
	defer s.control.Unlock()
	change()
	wanted := s.active
	if s.staticPod {
		_, err := s.readFile(manifestFile)
		wanted = err == nil
	}
	running := s.now().process != nil
	var err error
	switch {
	case s.off.Load():
		if running {
			err = s.kill()
		}
	case !wanted:
		s.nextStart = time.Time{}
		if running {
			err = s.stop()
		}
	case !running && time.Now().After(s.nextStart):
		s.nextStart = time.Now().Add(restartDelay)
		err = s.spawn(nil)
	}
	if err != nil {
		s.update(func(state *memberState) { state.read(err.Error() + "\n") })
	}
}

// spawn starts etcd with the machine's present configuration.
func (s *service) spawn(overrides map[string]string) error {
	file := environmentFile
	setting := environmentFlag
	if s.staticPod {
		file = manifestFile
		setting = manifestFlag
	}
	config, err := s.readFile(file)
	if err != nil {
		return err
	}
	program := binDir + "/etcd"
	if s.staticPod {
		image := etcdImage.FindStringSubmatch(config)
		if image == nil {
			return errors.New(file + " names no etcd image")
		}
		program = releaseDir(image[2]) + "/etcd"
	}
	flags := map[string]string{}
	for _, match := range setting.FindAllStringSubmatch(config, -1) {
		flags[strings.ReplaceAll(strings.ToLower(match[1]), "_", "-")] = match[2]
	}
	maps.Copy(flags, overrides)
	s.update(func(state *memberState) { state.flags = flags })
	return s.launch(program, flags)
}

func (h *host) readFile(path string) (string, error) {
	var data []byte
	err := h.do(func() (err error) {
		data, err = os.ReadFile(path)
		return err
	})
	return string(data), err
}
