package api

// RangeStreamMethod is a Range whose response comes in chunks. It was added in etcd 3.7, and has no HTTP route.
const RangeStreamMethod = "/etcdserverpb.KV/RangeStream"

// RangeStreamResponse is one chunk. Only the last has a header, a count and More.
type RangeStreamResponse struct {
	Range *RangeChunk `pb:"1"`
}

// RangeChunk is a RangeResponse that may lack its header.
type RangeChunk struct {
	Header *Header     `pb:"1"`
	Kvs    []*KeyValue `pb:"2"`
	More   bool        `pb:"3"`
	Count  int64       `pb:"4"`
}

// Merge adds an encoded RangeStreamResponse to the response. After the last, it equals the response to a Range.
func (r *RangeResponse) Merge(message []byte) error {
	var chunk RangeStreamResponse
	if err := Unmarshal(message, &chunk); err != nil || chunk.Range == nil {
		return err
	}
	r.Kvs = append(r.Kvs, chunk.Range.Kvs...)
	if chunk.Range.Header != nil {
		r.Header = *chunk.Range.Header
		r.More = chunk.Range.More
		r.Count = chunk.Range.Count
	}
	return nil
}
