package conformance

import (
	"bytes"
	"compress/gzip"
	"crypto/tls"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
)

const (
	rangeMethod = "/etcdserverpb.KV/Range"
	putMethod   = "/etcdserverpb.KV/Put"
	watchMethod = "/etcdserverpb.Watch/Watch"
	leaseMethod = "/etcdserverpb.Lease/LeaseKeepAlive"
)

var (
	frameFlags  = []string{"--grpc-keepalive-min-time=500ms"}
	pingerFlags = []string{"--grpc-keepalive-interval=1s", "--grpc-keepalive-timeout=2s"}

	localRead  = &pb.RangeRequest{Key: []byte("k"), Serializable: true}
	quorumRead = &pb.RangeRequest{Key: []byte("k")}
	write      = &pb.PutRequest{Key: []byte("k")}
	progress   = &pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}}
	newWatch   = &pb.WatchRequest{
		RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("w")}},
	}
)

// TestSameFramesAsEtcd sends the same HTTP/2 frames to a real etcd and to the lab. Both modes matter, because etcd
// serves plain gRPC with grpc-go's own transport, and gRPC over TLS with net/http.
func TestSameFramesAsEtcd(t *testing.T) {
	t.Parallel()
	var all sync.WaitGroup
	for _, mode := range []string{"plain", "TLS"} {
		all.Go(func() { // the subtests mostly wait, so they share one of the slots of -parallel
			t.Run(mode, func(t *testing.T) {
				etcd, lab := startServers(t, mode == "TLS")
				var both sync.WaitGroup
				both.Go(etcd.play)
				lab.play()
				both.Wait()
				for _, name := range slices.Sorted(maps.Keys(etcd.transcripts)) {
					want, got := etcd.transcripts[name], lab.transcripts[name]
					if got != want || strings.Contains(want, "no response") {
						t.Errorf("%s\netcd:\n%s\nlab:\n%s", name, want, got)
					}
				}
			})
		})
	}
	all.Wait()
}

// The members that the scenarios use.
const (
	subject = iota
	peer    // killing it costs the subject its quorum
	pinger  // has pingerFlags
)

// server is one side of the comparison.
type server struct {
	endpoints             []string
	tls                   *tls.Config
	killPeer, stopSubject func()

	running     sync.WaitGroup
	mu          sync.Mutex
	transcripts map[string]string
}

func startServers(t *testing.T, secure bool) (etcd, lab *server) {
	up, flags := startUp(t, fmt.Sprint("--tls=", secure)), frameFlags
	fmt.Fprintf(up.stdin, "lab kill all; lab start m1 m2 %s; lab start m3 %s\n",
		strings.Join(flags, " "), strings.Join(pingerFlags, " "))
	etcd, lab = &server{}, &server{
		endpoints:   up.endpoints,
		killPeer:    func() { fmt.Fprintln(up.stdin, "lab kill m2; lab partition m3") },
		stopSubject: func() { fmt.Fprintln(up.stdin, "lab stop m1") },
	}
	if secure {
		etcd.tls = &tls.Config{InsecureSkipVerify: true, NextProtos: []string{"h2"}}
		lab.tls = etcd.tls.Clone()
		lab.tls.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair(up.env["ETCDCTL_CERT"], up.env["ETCDCTL_KEY"]))}
		flags = append([]string{"--auto-tls"}, flags...)
	}
	pair := startEtcd(t, 2, flags...)
	etcd.endpoints = slices.Concat(pair.endpoints, startEtcd(t, 1, slices.Concat(flags, pingerFlags)...).endpoints)
	etcd.killPeer = func() { _ = pair.processes[peer].Process.Kill() }
	etcd.stopSubject = func() { _ = pair.processes[subject].Process.Signal(syscall.SIGTERM) }
	up.lab(t, "lab until 'leader and all([m.healthy for m in members])'")
	return etcd, lab
}

// run plays a scenario on a new connection to a member, and saves its transcript.
func (s *server) run(member int, name string, scenario func(*wire)) {
	transcript := "no response"
	if w, err := dialWire(s.endpoints[member], s.tls); err == nil {
		scenario(w)
		w.conn.Close()
		transcript = strings.Join(w.transcript, "\n  ")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.transcripts[name] = "  " + transcript
}

// start runs a scenario in the background.
func (s *server) start(name string, scenario func(*wire)) {
	s.running.Go(func() { s.run(subject, name, scenario) })
}

// prepare is like start, but returns only once the scenario has called ready.
func (s *server) prepare(member int, name string, scenario func(w *wire, ready func())) {
	prepared := make(chan struct{})
	ready := sync.OnceFunc(func() { close(prepared) })
	s.running.Go(func() {
		defer ready()
		s.run(member, name, func(w *wire) { scenario(w, ready) })
	})
	<-prepared
}

// wait lets a grpc-timeout pass on the server's clock, which in the lab can be slower than real time.
func (s *server) wait(timeout string) {
	s.run(subject, "wait", func(w *wire) { w.expired(w.open(leaseMethod, "grpc-timeout", timeout)) })
}

func (s *server) play() {
	s.transcripts = map[string]string{}
	s.statuses()
	s.running.Wait()
	s.timeouts()
	s.keepalive()
	s.loseQuorum()
	s.running.Wait()
	s.stop()
	s.running.Wait()
}

func (w *wire) watch(pairs ...string) uint32 {
	w.send(w.open(watchMethod, pairs...), newWatch, false)
	w.until(fmt.Sprint(w.last, " DATA"))
	return w.last
}

// notBefore notes whether a step took at least its time. A loaded machine allows no upper bound.
func (w *wire) notBefore(least time.Duration, step func()) {
	began := time.Now()
	step()
	w.note("took at least %v: %v", least, time.Since(began) >= least)
}

func gzipped(data []byte) []byte {
	var out bytes.Buffer
	writer := gzip.NewWriter(&out)
	must(writer.Write(data))
	writer.Close()
	return out.Bytes()
}

func (s *server) statuses() {
	s.start("unary calls", func(w *wire) {
		w.call(putMethod, write)
		w.call(putMethod, &pb.PutRequest{})
		w.call(rangeMethod, &pb.RangeRequest{Key: []byte("k"), Revision: 1000})
		w.call(rangeMethod, localRead, "content-type", "application/grpc+proto")
		w.call(putMethod, &pb.PutRequest{}, "content-type", "application/grpc+proto")
	})
	s.start("bad messages", func(w *wire) {
		for _, data := range []string{"", "\x00\x00\x00\x00\x09short", "\x00\x01\x00\x00\x00", "\x01\x00\x00\x00\x00"} {
			w.halfClosed[w.open(rangeMethod)] = true
			_ = w.framer.WriteData(w.last, true, []byte(data))
			w.finish(w.last)
		}
	})
	s.start("gzip", func(w *wire) {
		w.call(putMethod, write, "grpc-encoding", "gzip") // a client need not compress every message
		sendCompressed := func(body []byte) {
			w.halfClosed[w.open(putMethod, "grpc-encoding", "gzip")] = true
			_ = w.framer.WriteData(w.last, true, append([]byte{1, 0, 0, byte(len(body) >> 8), byte(len(body))}, body...))
			w.finish(w.last)
		}
		sendCompressed(gzipped(must(write.Marshal())))
		sendCompressed([]byte("this is not gzip"))
		sendCompressed(gzipped(make([]byte, 100))[:15])
		sendCompressed(gzipped(make([]byte, 3<<20)))
	})
	s.start("streams", func(w *wire) {
		w.call(leaseMethod, &pb.LeaseKeepAliveRequest{ID: 1})
		w.halfClosed[w.open(leaseMethod)] = true
		_ = w.framer.WriteData(w.last, true, nil)
		w.finish(w.last)
		_ = w.framer.WriteData(w.open(watchMethod), false, []byte("\x00\x01\x00\x00\x00"))
		w.finish(w.last)
		_ = w.framer.WriteData(w.watch(), false, []byte("\x00\x01\x00\x00\x00"))
		w.finish(w.last)
	})
	for _, pair := range [][]string{
		{":path", "/etcdserverpb.KV/Nothing"}, {":path", "/etcdserverpb.Auth/Nothing"}, {":path", "/etcdserverpb.Nothing/Watch"},
		{":path", "/grpc.health.v1.Health/Nothing"}, {":path", "/nothing"}, {":method", "PUT"},
		{"content-type", "application/grpc-web"}, {"grpc-encoding", "nothing"},
		{"grpc-timeout", "5"}, {"grpc-timeout", "5s"}, {"grpc-timeout", "-5S"}, {"grpc-timeout", "1.5S"},
		{"grpc-timeout", "123456789S"}, {"grpc-timeout", "0S"}, {"grpc-timeout", "1n"},
	} {
		s.start(fmt.Sprint("refused: ", pair), func(w *wire) { w.finish(w.open(rangeMethod, pair...)) })
	}
	s.start("timeouts that do not expire", func(w *wire) {
		for _, timeout := range []string{"99999999H", "1H", "1M", "60S", "60000m", "60000000u"} {
			w.call(putMethod, write, "grpc-timeout", timeout)
		}
	})
	s.start("JSON", func(w *wire) { w.call(rangeMethod, localRead, "content-type", "application/json") })
	s.start("an empty timeout", func(w *wire) { w.call(rangeMethod, localRead, "grpc-timeout", "") })
}

// expired reads to the end of a call whose deadline passes. Without TLS, etcd's handler races with the transport's
// timer, which usually wins and resets the stream. The lab always does that.
func (w *wire) expired(stream uint32) {
	from := len(w.transcript)
	if w.finish(stream); !w.secure && strings.Contains(w.transcript[from], " end HEADERS") {
		w.transcript = append(w.transcript[:from], fmt.Sprint(stream, " RST_STREAM CANCEL"))
	}
}

func (s *server) timeouts() {
	for timeout, d := range map[string]time.Duration{"1S": time.Second, "300m": 3e8, "300000u": 3e8, "99999999n": 99999999} {
		s.start("no request within "+timeout, func(w *wire) {
			w.notBefore(d, func() { w.expired(w.open(rangeMethod, "grpc-timeout", timeout)) })
		})
	}
	s.start("a watch expires", func(w *wire) {
		w.notBefore(2*time.Second, func() { w.expired(w.watch("grpc-timeout", "2S")) })
		w.call(rangeMethod, localRead)
	})
	s.start("a keep-alive stream expires", func(w *wire) { w.expired(w.open(leaseMethod, "grpc-timeout", "300m")) })
}

// struckOut reads what follows too many pings. With TLS, nothing does, so it shows that the connection still works.
func (w *wire) struckOut() {
	if w.secure {
		w.call(rangeMethod, localRead)
	} else {
		w.until()
	}
}

func (s *server) keepalive() {
	s.start("pings without a stream", func(w *wire) { w.pings(4); w.struckOut() })
	s.start("pings with a watch", func(w *wire) { w.watch(); w.pings(4); w.struckOut() })
	s.start("a response resets the strikes", func(w *wire) {
		w.pings(3)
		w.call(putMethod, &pb.PutRequest{})
		w.pings(3)
		watch := w.watch()
		w.pings(3)
		w.send(watch, progress, false)
		w.until(fmt.Sprint(watch, " DATA"))
		w.pings(4)
		w.struckOut()
	})
	s.start("a request does not reset the strikes", func(w *wire) {
		w.pings(3)
		_ = w.framer.WriteRSTStream(w.open(leaseMethod), http2.ErrCodeCancel)
		w.ignored[w.last] = true
		w.pings(1)
		w.struckOut()
	})
	slowPing := func(w *wire) {
		w.pings(3)
		s.wait("2S")
		w.pings(1)
	}
	s.start("a slow ping without a stream", func(w *wire) { slowPing(w); w.struckOut() })
	s.start("a slow ping with a watch", func(w *wire) { w.watch(); slowPing(w); w.call(rangeMethod, localRead) })
	s.start("a slow ping does not reset the strikes", func(w *wire) {
		w.open(leaseMethod)
		w.pings(3)
		s.wait("2S")
		w.pings(2)
		w.struckOut()
	})
	s.running.Go(func() {
		s.run(pinger, "the server's pings", func(w *wire) {
			if w.secure {
				w.expired(w.open(leaseMethod, "grpc-timeout", "3500m"))
				return
			}
			w.until("PING")
			_ = w.framer.WritePing(true, w.ping)
			w.until()
		})
	})
}

func (s *server) loseQuorum() {
	s.prepare(peer, "kill", func(w *wire, ready func()) {
		w.open(rangeMethod)
		w.watch()
		ready()
		w.until()
	})
	s.run(subject, "a watch that requires a leader", func(w *wire) {
		watch := w.watch("hasleader", "true")
		s.killPeer()
		w.finish(watch)
	})
}

// stop takes etcd's request timeout of 7 s, because a watch is open.
func (s *server) stop() {
	// goAway reads until the server accepts no more streams.
	goAway := func(w *wire, meanwhile func()) {
		if !w.secure {
			w.until("PING")
			meanwhile()
			_ = w.framer.WritePing(true, w.ping)
		}
		w.until("GOAWAY")
	}
	s.prepare(subject, "stop with a put, which etcd's own timeout ends before the client's", func(w *wire, ready func()) {
		w.send(w.open(putMethod, "grpc-timeout", "1M"), write, true)
		w.expired(w.open(leaseMethod, "grpc-timeout", "1S")) // so that the put times out before the stop does
		ready()
		goAway(w, func() {})
		w.until()
	})
	s.run(subject, "calls without a leader", func(w *wire) {
		w.call(putMethod, write, "hasleader", "true")
		w.finish(w.open(watchMethod, "hasleader", "true"))
		w.send(w.open(putMethod, "grpc-timeout", "100m"), write, true)
		w.expired(w.last)
		w.send(w.open(rangeMethod, "grpc-timeout", "100m"), quorumRead, true)
		w.expired(w.last)
	})
	s.prepare(subject, "stop with a watch", func(w *wire, ready func()) {
		watch := w.watch()
		ready()
		goAway(w, func() { w.call(rangeMethod, localRead) })
		w.send(w.open(rangeMethod), localRead, true) // too late
		w.send(watch, progress, false)
		w.until()
	})
	for name, before := range map[string]func(*wire){
		"stop without a stream":     func(*wire) {},
		"stop with a silent stream": func(w *wire) { w.open(leaseMethod) },
	} {
		s.prepare(subject, name, func(w *wire, ready func()) {
			before(w)
			w.call(rangeMethod, localRead)
			ready()
			goAway(w, func() {})
			w.until()
		})
	}
	s.prepare(subject, "stop with a client that ignores the ping", func(w *wire, ready func()) {
		ready()
		w.until()
	})
	s.stopSubject()
}
