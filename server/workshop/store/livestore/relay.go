package livestore

import (
	"encoding/json"

	"quorumlab/server/workshop/live"
)

// RelayLive connects live teaching to the other servers. A lost notification only delays followers, because each
// topic also rereads the database.
func (s *Store) RelayLive() {
	const channel = "quorumlab_live"
	if !s.db.Shared() || s.hub.Relay != nil {
		return
	}
	notify := s.db.PG.Notifier(channel)
	s.hub.Relay = func(horizon live.Horizon) {
		if payload, err := json.Marshal(horizon); err == nil {
			notify(horizon.Key(), string(payload))
		}
	}
	s.db.PG.Listen(channel, func(payload string) {
		var horizon live.Horizon
		if json.Unmarshal([]byte(payload), &horizon) == nil {
			s.hub.Receive(horizon)
		}
	})
}
