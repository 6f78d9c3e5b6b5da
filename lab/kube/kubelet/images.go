package kubelet

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/shell"
)

// There is no registry in a world: pulling is looking an image up here. These are images that
// people try things out with, and the newest version of those whose tags get mistyped. Other
// names without a folder do not exist; what lies in a folder is somebody's own and does.
const library = `nginx=1.29 httpd=2.4 busybox=1.37 alpine=3.23 redis=8.4 memcached=1.6 mysql=9.5 mariadb=12.1 postgres=18.1 mongo=8.2
	node=25.2 python=3.14 golang=1.25 ruby=4.0 php=8.5 haproxy=3.3 traefik=3.6 ubuntu=26.4 debian=13.2 tomcat=11.0 wordpress=6.9
	rabbitmq=4.2 elasticsearch=9.2 kibana=9.2 logstash=9.2 consul=1.15 vault=1.13 cassandra=5.0 couchdb=3.5 nats=2.12 zookeeper=3.9
	amazonlinux bash caddy centos docker eclipse-temurin fedora ghost gradle hello-world influxdb jenkins joomla maven nextcloud neo4j
	openjdk perl registry rockylinux rust solr sonarqube swift telegraf drupal`

// components are the images of a control plane; the tags of some begin with v.
const components = `registry.k8s.io/etcd=3.7 registry.k8s.io/pause=3.10 registry.k8s.io/kube-apiserver=v1.37 registry.k8s.io/kube-controller-manager=v1.37
	registry.k8s.io/kube-scheduler=v1.37 registry.k8s.io/kube-proxy=v1.37 registry.k8s.io/coredns/coredns=v1.14`

// words are tags, or what they are put together of, besides versions.
const words = " latest stable mainline alpine slim perl otel edge lts current jammy noble bookworm trixie bullseye glibc musl uclibc unstable apache fpm cli management full "

var (
	reference = regexp.MustCompile(`^([a-z0-9.-]+(:[0-9]+)?/)?[a-z0-9]+([._/-]+[a-z0-9]+)*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?(@sha256:[0-9a-f]{64})?$`)
	version   = regexp.MustCompile(`^([0-9]+)(\.([0-9]+))?(\.([0-9]+))?$`)
)

// unavailable tells why an image cannot be pulled, with the reason that a pod's status has for
// it; "" if it can.
func unavailable(image string) (reason, why string) {
	if !reference.MatchString(image) {
		return "InvalidImageName", fmt.Sprintf("Failed to apply default image tag %q: couldn't parse image name %q: invalid reference format", image, image)
	}
	name, tag := image, "latest"
	if at := strings.LastIndexByte(name, ':'); at > strings.LastIndexByte(name, '/') {
		name, tag = name[:at], name[at+1:]
	}
	if strings.Contains(name, "@") { // by its content
		return "", ""
	}
	name = strings.TrimPrefix(strings.TrimPrefix(name, "docker.io/"), "library/")
	official := !strings.Contains(name, "/")
	known, newest := false, ""
	for _, one := range strings.Fields(library + " " + components) {
		if is, at, _ := strings.Cut(one, "="); is == name {
			known, newest = true, at
		}
	}
	full := name + ":" + tag
	if official {
		full = "docker.io/library/" + full
	}
	failed := fmt.Sprintf("failed to pull and unpack image %q: failed to resolve reference %q: ", full, full)
	switch {
	case official && !known:
		return "ErrImagePull", failed + "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
	case known && !tagged(tag, newest):
		return "ErrImagePull", "rpc error: code = NotFound desc = " + failed + full + ": not found"
	}
	return "", ""
}

// tagged tells whether an image has a tag, when newest is its latest version.
func tagged(tag, newest string) bool {
	first, rest, _ := strings.Cut(tag, "-")
	number, v := strings.CutPrefix(newest, "v")
	if v {
		if !strings.HasPrefix(first, "v") {
			return false
		}
		first = first[1:]
	}
	is := version.FindStringSubmatch(first)
	if is == nil {
		return !v && strings.Contains(words, " "+first+" ")
	}
	last := version.FindStringSubmatch(number)
	if last == nil {
		return true
	}
	at := func(m []string, i int) int { n, _ := strconv.Atoi(m[i]); return n } // what is missing is 0
	newer := slices.Compare([]int{at(is, 1), at(is, 3)}, []int{at(last, 1), at(last, 3)}) > 0
	return !newer && at(is, 5) < 100 && (rest == "" || rest[0] >= '0' && rest[0] <= '9' || strings.Contains(words, " "+strings.TrimRight(strings.Split(rest, "-")[0], "0123456789.")+" "))
}

// pull is the last attempt at an image that cannot be had.
type pull struct {
	image, reason, why string
	when               time.Time
	waits              bool // the next attempt is some time away
	shell.Backoff
}

// tellsAttempt is how long a pod's status shows the error of an attempt, before it shows that the
// next one is waited for.
const tellsAttempt = 3 * time.Second

// pulled tells whether the image of a container is there; if not, it tries again ever more seldom.
func (k *Kubelet) pulled(p *pod, spec *manifest.Container, now time.Time) bool {
	last := p.pulls[spec.Name]
	if last != nil && last.image == spec.Image && now.Sub(last.when) < last.Wait() {
		if !last.waits && now.Sub(last.when) >= tellsAttempt && last.reason == "ErrImagePull" {
			last.waits = true
			k.changed()
		}
		return false
	}
	reason, why := unavailable(spec.Image)
	if reason == "" {
		delete(p.pulls, spec.Name)
		return true
	}
	if last == nil || last.image != spec.Image {
		last = &pull{image: spec.Image}
		p.pulls[spec.Name] = last
	}
	last.reason, last.why, last.when, last.waits = reason, why, now, false
	last.Next(now)
	k.say("E", "pod_workers.go:1324", fmt.Sprintf(`"Error syncing pod, skipping" err=%q pod=%q`, fmt.Sprintf("failed to \"StartContainer\" for %q with %s: %q", spec.Name, reason, why), p.fullName()))
	k.changed()
	return false
}

// waiting is the state of a container whose image is not there.
func (l *pull) waiting() object.Map {
	if l.waits {
		return object.Map{"reason": "ImagePullBackOff", "message": fmt.Sprintf("Back-off pulling image %q: %s: %s", l.image, l.reason, l.why)}
	}
	return object.Map{"reason": l.reason, "message": l.why}
}

// news are the events of that state, when it is new.
func (l *pull) news(container *manifest.Container) []object.Happening {
	at := field(container)
	switch {
	case l.waits:
		return []object.Happening{
			{Reason: "BackOff", Message: fmt.Sprintf("Back-off pulling image %q", l.image), Field: at},
			{Warning: true, Reason: "Failed", Message: "Error: ImagePullBackOff", Field: at},
		}
	case l.reason == "InvalidImageName":
		return []object.Happening{{Warning: true, Reason: "InspectFailed", Message: l.why, Field: at}, {Warning: true, Reason: "Failed", Message: "Error: InvalidImageName", Field: at}}
	}
	return []object.Happening{
		{Reason: "Pulling", Message: fmt.Sprintf("Pulling image %q", l.image), Field: at},
		{Warning: true, Reason: "Failed", Message: fmt.Sprintf("Failed to pull image %q: %s", l.image, l.why), Field: at},
		{Warning: true, Reason: "Failed", Message: "Error: ErrImagePull", Field: at},
	}
}

// StartProblem returns why the kubelet cannot create a static Pod's container, such as a missing image or volume.
func (k *Kubelet) StartProblem(container string) string {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		switch failed := p.pulls[container]; {
		case !p.Static() || p.ending || p.Metadata.Name != container:
		case p.workload != nil && p.workload.problem != nil:
			return p.workload.problem.Error()
		case failed != nil:
			return failed.reason + ": " + failed.image
		}
	}
	return ""
}
