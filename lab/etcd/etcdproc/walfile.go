package etcdproc

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

// The file of a write-ahead log is a series of records, each after its length and checksum. The first has the member's
// identity and state, and each other one has a log entry. The format is not etcd's, but damage has the same effects.

const recordHeader = 8

func encodeLog(dir *disk.Dir) (file []byte) {
	add := func(record []byte) {
		file = binary.BigEndian.AppendUint32(file, uint32(len(record)))
		file = binary.BigEndian.AppendUint32(file, crc32.ChecksumIEEE(record))
		file = append(file, record...)
	}
	c := dir.Content()
	entries := c.Log
	c.Log = nil
	add(api.Marshal(c))
	for i := range entries {
		add(api.Marshal(&entries[i]))
	}
	return file
}

// decodeLog follows etcd 3.6's wal.ReadAll and wal.Repair: it drops an incomplete last record, and reports that as torn.
func decodeLog(file []byte) (c *disk.Content, torn bool, err error) {
	rest := file
	for len(rest) >= recordHeader && uint64(binary.BigEndian.Uint32(rest)) <= uint64(len(rest)-recordHeader) {
		record := rest[recordHeader:][:binary.BigEndian.Uint32(rest)]
		if len(record) == 0 { // zeros, as in the unused part of etcd's preallocated file
			rest = nil
			break
		}
		if c == nil {
			c = &disk.Content{}
			err = api.Unmarshal(record, c)
		} else {
			c.Log = append(c.Log, disk.Record{})
			err = api.Unmarshal(record, &c.Log[len(c.Log)-1])
		}
		stored, computed := binary.BigEndian.Uint32(rest[4:]), crc32.ChecksumIEEE(record)
		if stored != computed || err != nil {
			err = fmt.Errorf("walpb: crc mismatch: expected: %x computed: %x: in file '%s' at position: %d",
				stored, computed, walFile, len(file)-len(rest))
			return nil, false, event.CauseDamagedWAL.Wrap(unreadableLog(err))
		}
		rest = rest[recordHeader+len(record):]
	}
	if c == nil {
		return nil, false, event.CauseDamagedWAL.Wrap(tool.Crash{Message: "panic: cannot use none as id"})
	}
	var last uint64
	if len(c.Log) > 0 {
		last = c.Log[len(c.Log)-1].Index
	}
	if c.Snapshot != nil && last < c.Snapshot.Index { // the next entry would leave a gap
		c.Log, last = nil, c.Snapshot.Index
	}
	c.Applied = min(c.Applied, last)
	return c, len(rest) > 0, nil
}

func unreadableLog(err error) error {
	return tool.Crash{Level: "fatal", Caller: "etcdmain/etcd.go:183", Message: "discovery failed", Err: err.Error()}
}
