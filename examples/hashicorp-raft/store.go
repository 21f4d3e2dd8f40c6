package main

import (
	"bytes"
	"io"
	"os"
	"sync"

	"github.com/hashicorp/raft"
)

// store is a raft.LogStore and raft.StableStore that appends each change to a journal, and serves reads from memory.
// It replaces raft-boltdb, whose mmap cannot be simulated. The journal is never compacted.
type store struct {
	*raft.InmemStore
	mutex   sync.Mutex
	journal *os.File
}

// change is one line of the journal.
type change struct {
	Logs   []*raft.Log `json:",omitempty"`
	Delete *[2]uint64  `json:",omitempty"`
	Key    []byte      `json:",omitempty"`
	Bytes  []byte      `json:",omitempty"`
	Number *uint64     `json:",omitempty"`
}

func openStore(path string, memory *raft.InmemStore) *store {
	s := &store{InmemStore: memory, journal: must(os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600))}
	lines := bytes.SplitAfter(must(io.ReadAll(s.journal)), []byte("\n"))
	size := 0
	// The text after the last newline is a write that a power loss has torn.
	for _, line := range lines[:len(lines)-1] {
		check(s.apply(decode[change](line)))
		size += len(line)
	}
	check(s.journal.Truncate(int64(size)))
	// A process that crashed may have written its last line without syncing it.
	check(s.journal.Sync())
	return s
}

func (s *store) commit(c change) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	must(s.journal.Write(append(encode(c), '\n')))
	check(s.journal.Sync())
	return s.apply(c)
}

func (s *store) apply(c change) error {
	switch {
	case c.Delete != nil:
		return s.InmemStore.DeleteRange(c.Delete[0], c.Delete[1])
	case c.Number != nil:
		return s.InmemStore.SetUint64(c.Key, *c.Number)
	case c.Key != nil:
		return s.InmemStore.Set(c.Key, c.Bytes)
	default:
		return s.InmemStore.StoreLogs(c.Logs)
	}
}

func (s *store) StoreLog(entry *raft.Log) error      { return s.StoreLogs([]*raft.Log{entry}) }
func (s *store) StoreLogs(entries []*raft.Log) error { return s.commit(change{Logs: entries}) }
func (s *store) DeleteRange(first, last uint64) error {
	return s.commit(change{Delete: &[2]uint64{first, last}})
}
func (s *store) Set(key, value []byte) error { return s.commit(change{Key: key, Bytes: value}) }
func (s *store) SetUint64(key []byte, value uint64) error {
	return s.commit(change{Key: key, Number: &value})
}
