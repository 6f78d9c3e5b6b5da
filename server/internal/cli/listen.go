package cli

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"time"

	"quorumlab/server"
	"quorumlab/server/internal/publicurl"
	"quorumlab/server/internal/verifier"
	"quorumlab/server/internal/workshopserver"
)

// What a connection may cost.
const (
	headerTimeout  = 5 * time.Second
	readTimeout    = 30 * time.Second
	writeTimeout   = verifier.AnswerWithin + time.Minute
	idleTimeout    = 2 * time.Minute
	maxHeaderBytes = 64 << 10
)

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
