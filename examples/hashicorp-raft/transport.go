package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"math/rand"
	"os"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const rpcTimeout = time.Second

type message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

type header struct {
	Type      string   `json:"type,omitempty"`
	MsgID     int64    `json:"msg_id,omitempty"`
	InReplyTo int64    `json:"in_reply_to,omitempty"`
	NodeIDs   []string `json:"node_ids,omitempty"`
}

type snapshotData struct{ Data []byte }

// transport is a raft.Transport that sends each RPC as a Maelstrom message.
type transport struct {
	id       string
	incoming chan raft.RPC
	calls    sync.Map // from message id to the channel for the response
}

func newTransport(id string) *transport { return &transport{id: id, incoming: make(chan raft.RPC)} }

// send merges the fields of all parts into one body, because quorate looks for Raft's fields at its top level.
func (t *transport) send(dest string, parts ...any) {
	body := map[string]json.RawMessage{}
	for _, part := range parts {
		check(json.Unmarshal(encode(part), &body))
	}
	must(os.Stdout.Write(append(encode(message{t.id, dest, encode(body)}), '\n')))
}

func (t *transport) call(dest raft.ServerID, kind string, result any, parts ...any) error {
	// A counter would start again after a crash, and match late responses to the wrong requests.
	id, done := 1+rand.Int63n(1<<48), make(chan []byte, 1)
	t.calls.Store(id, done)
	defer t.calls.Delete(id)
	t.send(string(dest), append(parts, header{Type: kind, MsgID: id})...)
	timeout := time.NewTimer(rpcTimeout)
	defer timeout.Stop()
	select {
	case body := <-done:
		return json.Unmarshal(body, result)
	case <-timeout.C:
		return errors.New("timeout")
	}
}

func (t *transport) deliverResponse(id int64, body []byte) {
	if done, isPending := t.calls.LoadAndDelete(id); isPending {
		done.(chan []byte) <- body
	}
}

// serveRPC passes a request to the library. If the library returns an error, the caller times out.
func (t *transport) serveRPC(msg message, head header) {
	done := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{RespChan: done}
	switch head.Type {
	case "append_entries":
		rpc.Command = decode[*raft.AppendEntriesRequest](msg.Body)
	case "request_vote":
		rpc.Command = decode[*raft.RequestVoteRequest](msg.Body)
	case "pre_vote":
		rpc.Command = decode[*raft.RequestPreVoteRequest](msg.Body)
	case "install_snapshot":
		rpc.Command = decode[*raft.InstallSnapshotRequest](msg.Body)
		rpc.Reader = bytes.NewReader(decode[snapshotData](msg.Body).Data)
	}
	t.incoming <- rpc
	if result := <-done; result.Error == nil {
		t.send(msg.Src, result.Response, header{Type: head.Type + "_ok", InReplyTo: head.MsgID})
	}
}

func (t *transport) AppendEntries(id raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, res *raft.AppendEntriesResponse) error {
	// Renaming PrevLogEntry to PrevLogIndex would enable the check of leader completeness. That check does not fit this
	// library: a deposed leader can still send its old term with the commit index that it learned as a follower.
	return t.call(id, "append_entries", res, req)
}

func (t *transport) RequestVote(id raft.ServerID, _ raft.ServerAddress, req *raft.RequestVoteRequest, res *raft.RequestVoteResponse) error {
	return t.call(id, "request_vote", res, req)
}

func (t *transport) RequestPreVote(id raft.ServerID, _ raft.ServerAddress, req *raft.RequestPreVoteRequest, res *raft.RequestPreVoteResponse) error {
	return t.call(id, "pre_vote", res, req)
}

func (t *transport) InstallSnapshot(id raft.ServerID, _ raft.ServerAddress, req *raft.InstallSnapshotRequest, res *raft.InstallSnapshotResponse, data io.Reader) error {
	return t.call(id, "install_snapshot", res, req, snapshotData{must(io.ReadAll(data))})
}

func (t *transport) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest, *raft.TimeoutNowResponse) error {
	return errors.ErrUnsupported
}

func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) Consumer() <-chan raft.RPC     { return t.incoming }
func (t *transport) LocalAddr() raft.ServerAddress { return raft.ServerAddress(t.id) }
func (t *transport) EncodePeer(_ raft.ServerID, address raft.ServerAddress) []byte {
	return []byte(address)
}
func (t *transport) DecodePeer(address []byte) raft.ServerAddress { return raft.ServerAddress(address) }
func (t *transport) SetHeartbeatHandler(func(raft.RPC))           {}
