package api

// The messages of etcd's lock and election services, which are for callers of
// the gateway: a member follows the recipes for them.

// LockRequest asks for a lock and waits for it; Lease 0 has one granted.
type LockRequest struct {
	Name  []byte `pb:"1" json:"name,omitempty"`
	Lease int64  `pb:"2" json:"lease,omitempty"`
}

// LockResponse names the key that exists for as long as the lock is held.
type LockResponse struct {
	Header Header `pb:"1" json:"header"`
	Key    []byte `pb:"2" json:"key,omitempty"`
}

// UnlockRequest gives a lock up by its key.
type UnlockRequest struct {
	Key []byte `pb:"1" json:"key,omitempty"`
}

// HeaderResponse is an answer with nothing to tell: to an unlock, a
// proclamation, a resignation.
type HeaderResponse struct {
	Header Header `pb:"1" json:"header"`
}

// CampaignRequest runs for an office and waits until it is won.
type CampaignRequest struct {
	Name  []byte `pb:"1" json:"name,omitempty"`
	Lease int64  `pb:"2" json:"lease,omitempty"`
	Value []byte `pb:"3" json:"value,omitempty"`
}

// LeaderKey is what holds an office.
type LeaderKey struct {
	Name  []byte `pb:"1" json:"name,omitempty"`
	Key   []byte `pb:"2" json:"key,omitempty"`
	Rev   int64  `pb:"3" json:"rev,omitempty"`
	Lease int64  `pb:"4" json:"lease,omitempty"`
}

// CampaignResponse says that the office is won.
type CampaignResponse struct {
	Header Header     `pb:"1" json:"header"`
	Leader *LeaderKey `pb:"2" json:"leader,omitempty"`
}

// LeaderRequest asks who holds an office, once or for as long as it is heard.
type LeaderRequest struct {
	Name []byte `pb:"1" json:"name,omitempty"`
}

// LeaderResponse is what the holder of an office proclaims.
type LeaderResponse struct {
	Header Header    `pb:"1" json:"header"`
	Kv     *KeyValue `pb:"2" json:"kv,omitempty"`
}

// ProclaimRequest changes the value of an office that is held.
type ProclaimRequest struct {
	Leader *LeaderKey `pb:"1" json:"leader,omitempty"`
	Value  []byte     `pb:"2" json:"value,omitempty"`
}

// ResignRequest gives an office up.
type ResignRequest struct {
	Leader *LeaderKey `pb:"1" json:"leader,omitempty"`
}
