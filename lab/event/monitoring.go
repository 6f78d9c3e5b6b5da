package event

// ScrapeEvent reports that a member was scraped, which happens every 2 s once monitoring has started.
type ScrapeEvent struct {
	Member string `json:"member"`          // its name
	OK     bool   `json:"ok,omitempty"`    // the scrape succeeded
	Error  string `json:"error,omitempty"` // why it failed
	// Space-separated `NAME=NUMBER` pairs, with the names of `lab metrics`, in seconds and bytes. Values without data are omitted.
	Values string `json:"text,omitempty"`
}

// AlertEvent reports that an alert has changed its state.
type AlertEvent struct {
	Name string `json:"what"` // the alert's name
	// The new state.
	State       string `json:"state" enum:"pending firing resolved"`
	Member      string `json:"member,omitempty"` // the label for the member; omitted in an alert about the whole cluster
	Peer        string `json:"peer,omitempty"`   // the label for its peer
	Method      string `json:"key,omitempty"`    // the label for the gRPC method
	Severity    string `json:"why,omitempty"`    // its severity
	Description string `json:"text,omitempty"`   // its description
}
