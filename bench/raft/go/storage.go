package main

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
)

// entry is a log entry. A new leader appends one without a request, in order to commit the entries of earlier terms.
type entry struct {
	Term    int      `json:"term"`
	Request *request `json:"request,omitempty"`
}

// record is a line of the state file. Its entries replace the log from Index on.
type record struct {
	Term     int     `json:"term"`
	VotedFor string  `json:"voted_for"`
	Index    int     `json:"index"`
	Entries  []entry `json:"entries"`
}

// storage is the persistent state. The log starts with a sentinel at index 0.
type storage struct {
	term     int
	votedFor string
	log      []entry
	file     *os.File
}

func openStorage(id string) *storage {
	file, err := os.OpenFile(filepath.Join(os.TempDir(), "raft-"+id+".jsonl"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	check(err)
	directory, err := os.Open(os.TempDir())
	check(err)
	check(directory.Sync())
	check(directory.Close())
	data, err := io.ReadAll(file)
	check(err)

	s := &storage{log: []entry{{}}, file: file}
	length := 0
	for _, line := range bytes.SplitAfter(data, []byte("\n")) {
		var saved record
		if !bytes.HasSuffix(line, []byte("\n")) || json.Unmarshal(line, &saved) != nil {
			break
		}
		s.apply(saved)
		length += len(line)
	}
	// A power failure may have torn the last record, and a crash may have left it unsynced.
	check(file.Truncate(int64(length)))
	check(file.Sync())
	return s
}

func (s *storage) apply(change record) {
	s.term, s.votedFor = change.Term, change.VotedFor
	s.log = append(s.log[:change.Index], change.Entries...)
}

func (s *storage) save(change record) {
	check(json.NewEncoder(s.file).Encode(change))
	check(s.file.Sync())
	s.apply(change)
}

func (s *storage) saveVote(term int, votedFor string) {
	s.save(record{Term: term, VotedFor: votedFor, Index: len(s.log)})
}

func (s *storage) saveEntries(index int, entries ...entry) {
	s.save(record{Term: s.term, VotedFor: s.votedFor, Index: index, Entries: entries})
}

func (s *storage) lastIndex() int { return len(s.log) - 1 }
func (s *storage) lastTerm() int  { return s.log[s.lastIndex()].Term }
