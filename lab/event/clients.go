package event

// PortEvent reports whether a member's port on the real machine accepts connections.
type PortEvent struct {
	Member string `json:"member"`       // whose port it is
	Port   int    `json:"port"`         // its number
	Open   bool   `json:"ok,omitempty"` // it accepts connections
}

// AnswerEvent carries bytes for a real client, or the end of its connection.
type AnswerEvent struct {
	Connection uint64 `json:"id"`             // the `id` of the `connect` input
	Body       string `json:"body,omitempty"` // the bytes, in base64
	// Set if the connection has ended.
	State string `json:"state,omitempty" enum:"closed"`
}

// HeldEvent reports what becomes of a real client's call that `lab clients hold` has caught.
type HeldEvent struct {
	ID uint64 `json:"id"` // the `id` of the call's `request` event
	// The call waits until it is released, or is lost once the client can no longer get a response.
	State string `json:"state" enum:"waiting released lost"`
	// The part of the call that is held.
	Part   string `json:"what" enum:"request response"`
	Member string `json:"member"`          // as in the request
	Method string `json:"method"`          // as in the request
	Key    string `json:"key,omitempty"`   // as in the request
	At     int64  `json:"at"`              // when the member received the request
	Error  string `json:"error,omitempty"` // for `lost`, the error message
	Cause  string `json:"why,omitempty"`   // for `lost`, the [Cause]
}

// CredentialEvent is a PEM file that a real client needs for TLS.
type CredentialEvent struct {
	Path string `json:"path"` // its name
	PEM  string `json:"text"` // its content
}
