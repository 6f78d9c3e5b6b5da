package cli

import (
	"errors"
	"log/slog"
	"net"
	"net/http"

	"github.com/spf13/cobra"

	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/store"
)

// MetricsEndpoint implements --metrics-addr. Without the flag, its methods do nothing.
type MetricsEndpoint struct {
	address  string
	listener net.Listener
}

func (m *MetricsEndpoint) Register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&m.address, "metrics-addr", "",
		"serve Prometheus metrics at /metrics on this `HOST:PORT`, without authentication")
}

// Listen is separate from serve so that a bad address is reported before the database is migrated.
func (m *MetricsEndpoint) Listen() (err error) {
	if m.address == "" {
		return nil
	}
	m.listener, err = Listen("metrics-addr", m.address)
	return err
}

// Serve responds in the background until close. store may be nil.
func (m *MetricsEndpoint) Serve(store *store.Store, log *slog.Logger) {
	if m.listener == nil {
		return
	}
	var state metrics.StateFunc
	if store != nil {
		state = store.Metrics
	}
	s := &http.Server{
		Handler:        metrics.Handler(state, log),
		ReadTimeout:    headerTimeout,
		WriteTimeout:   readTimeout,
		IdleTimeout:    idleTimeout,
		MaxHeaderBytes: maxHeaderBytes,
		ErrorLog:       slog.NewLogLogger(log.Handler(), slog.LevelWarn),
	}
	log.Info("metrics", "addr", m.listener.Addr().String())
	go func() {
		if err := s.Serve(m.listener); !errors.Is(err, net.ErrClosed) {
			log.Error("cannot serve metrics", "error", err.Error())
		}
	}()
}

func (m *MetricsEndpoint) Close() {
	if m.listener != nil {
		m.listener.Close()
	}
}
