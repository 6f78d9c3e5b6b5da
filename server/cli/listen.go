package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"time"

	"quorumlab/server"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/publicurl"
	"quorumlab/server/workshop/workshopserver"
)

// What a connection may cost.
const (
	headerTimeout  = 5 * time.Second
	readTimeout    = 30 * time.Second
	writeTimeout   = grading.AnswerWithin + time.Minute
	idleTimeout    = 2 * time.Minute
	maxHeaderBytes = 64 << 10
)

// Listen listens on the address that a flag has given.
func Listen(flag, address string) (net.Listener, error) {
	listener, err := net.Listen("tcp", address)
	if _, malformed := errors.AsType[*net.AddrError](err); malformed {
		return nil, fmt.Errorf("--%s: expected HOST:PORT, such as 127.0.0.1:8080, not %.100q", flag, address)
	} else if failed, ok := errors.AsType[*os.SyscallError](err); ok {
		return nil, fmt.Errorf("--%s: cannot listen on %s: %w", flag, address, failed.Err)
	} else if err != nil {
		return nil, fmt.Errorf("--%s: cannot resolve the host or the port of %.100q", flag, address)
	}
	return listener, nil
}

// Serve answers until the context ends, and then lets open requests finish. greet hears
// the address.
func Serve(ctx context.Context, listener net.Listener, handler http.Handler, log *slog.Logger, greet func(string)) error {
	bound := listener.Addr().String()
	reachable, _ := publicurl.Reachable(bound, bound, publicurl.Addresses())
	base := "http://" + reachable + "/"
	log.Info("listening", "url", base, "addr", bound)
	greet(base)
	requests, end := context.WithCancelCause(context.Background())
	defer end(nil)
	s := &http.Server{
		Handler:           handler,
		BaseContext:       func(net.Listener) context.Context { return requests },
		ReadHeaderTimeout: headerTimeout,
		ReadTimeout:       readTimeout,
		WriteTimeout:      writeTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelWarn),
	}
	ended := make(chan error, 1)
	go func() { ended <- s.Serve(listener) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	log.Info("stopping", "patienceSeconds", workshopserver.ShutdownTimeout.Seconds())
	end(server.ErrStopping)
	last, cancel := context.WithTimeout(context.Background(), workshopserver.ShutdownTimeout)
	defer cancel()
	if err := s.Shutdown(last); err != nil {
		log.Warn("requests were cut off", "error", err.Error())
		s.Close()
	}
	log.Info("stopped")
	return nil
}
