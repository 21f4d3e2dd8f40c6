// A key-value store on the unchanged hashicorp/raft library. The node speaks Maelstrom's protocol: transport.go carries
// the library's RPCs on standard input and output, and store.go keeps its log in a plain file.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"io"
	"log"
	"math/rand"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

var verifyLeader = flag.Bool("verify-leader", false, "serve reads from memory after VerifyLeader, not through the log")

// Maelstrom's error codes. Only codeIndefinite leaves open whether the request took effect.
const (
	codeUnavailable = 11
	codeIndefinite  = 13
	codeNoSuchKey   = 20
	codeCasMismatch = 22
)

type request struct {
	Type    string     `json:"type"`
	Key     int        `json:"key"`
	Value   int        `json:"value"`
	From    int        `json:"from"`
	To      int        `json:"to"`
	Forward *forwardID `json:"forward,omitempty"`
}

// forwardID lets the leader reject a duplicate. It is valid for one term, because a restart forgets the ids.
type forwardID struct {
	Term  uint64
	Nonce uint64
}

type response struct {
	Type  string `json:"type"`
	Value *int   `json:"value,omitempty"`
	Code  int    `json:"code,omitempty"`
}

func failure(code int) response { return response{Type: "error", Code: code} }

// registers is the replicated state machine, a raft.FSM.
type registers struct {
	mutex  sync.Mutex
	values map[int]int
}

func (r *registers) execute(req request) response {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	value, exists := r.values[req.Key]
	switch {
	case req.Type == "write":
		r.values[req.Key] = req.Value
	case !exists:
		return failure(codeNoSuchKey)
	case req.Type == "read":
		return response{Type: "read_ok", Value: &value}
	case value != req.From:
		return failure(codeCasMismatch)
	default:
		r.values[req.Key] = req.To
	}
	return response{Type: req.Type + "_ok"}
}

func (r *registers) Apply(entry *raft.Log) any { return r.execute(decode[request](entry.Data)) }

func (r *registers) Snapshot() (raft.FSMSnapshot, error) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	return snapshot(encode(r.values)), nil
}

func (r *registers) Restore(source io.ReadCloser) error {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	clear(r.values)
	return json.NewDecoder(source).Decode(&r.values)
}

type snapshot []byte

func (s snapshot) Release() {}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		return err
	}
	return sink.Close()
}

type node struct {
	raft        *raft.Raft
	transport   *transport
	state       *registers
	barrierTerm atomic.Uint64
	forwards    sync.Map
}

func startNode(id string, members []string) *node {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(id)
	config.LogLevel = "INFO"
	// Fewer idle messages make the simulation faster.
	config.CommitTimeout = 500 * time.Millisecond
	// Frequent snapshots let a short schedule restart from one. TrailingLogs keeps its default, so the log is not
	// compacted: with 8, a follower can reject entries that it has compacted forever, which quorate reports as a stall.
	config.SnapshotInterval, config.SnapshotThreshold = 2*time.Second, 16

	var cluster raft.Configuration
	for _, member := range members {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(member), Address: raft.ServerAddress(member)})
	}
	n := &node{transport: newTransport(id), state: &registers{values: map[int]int{}}}
	// Every start bootstraps in memory and then replays the file, so a crash cannot leave half a bootstrap.
	memory := raft.NewInmemStore()
	check(raft.BootstrapCluster(config, memory, memory, raft.NewInmemSnapshotStore(), n.transport, cluster))
	directory := filepath.Join(os.TempDir(), id)
	snapshots := must(raft.NewFileSnapshotStore(directory, 2, os.Stderr))
	store := openStore(filepath.Join(directory, "journal"), memory)
	n.raft = must(raft.NewRaft(config, n.state, store, store, snapshots, n.transport))
	return n
}

func (n *node) serve(req request) response {
	if n.raft.State() != raft.Leader {
		return n.forward(req)
	}
	if id := req.Forward; id != nil {
		if _, isDuplicate := n.forwards.LoadOrStore(*id, true); isDuplicate || id.Term != n.raft.CurrentTerm() {
			return failure(codeIndefinite)
		}
	}
	if req.Type == "read" && *verifyLeader {
		return n.readFromMemory(req)
	}
	future := n.raft.Apply(encode(req), 0)
	switch err := future.Error(); {
	case err == nil:
		return future.Response().(response)
	case errors.Is(err, raft.ErrNotLeader):
		return failure(codeUnavailable)
	default:
		return failure(codeIndefinite)
	}
}

func (n *node) forward(req request) (res response) {
	_, leader := n.raft.LeaderWithID()
	if req.Forward != nil {
		// This may be a duplicate of a request that the node applied while it was leader.
		return failure(codeIndefinite)
	}
	if leader == "" {
		return failure(codeUnavailable)
	}
	req.Forward = &forwardID{n.raft.CurrentTerm(), rand.Uint64()}
	if n.transport.call(leader, req.Type, &res, req) != nil {
		return failure(codeIndefinite)
	}
	return res
}

func (n *node) readFromMemory(req request) response {
	term := n.raft.CurrentTerm()
	// A new leader must first apply the entries of earlier terms.
	if n.barrierTerm.Load() != term && n.raft.Barrier(0).Error() != nil {
		return failure(codeUnavailable)
	}
	n.barrierTerm.Store(term)
	if n.raft.VerifyLeader().Error() != nil || n.raft.CurrentTerm() != term {
		return failure(codeUnavailable)
	}
	return n.state.execute(req)
}

func main() {
	flag.Parse()
	var n *node
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var msg message
		check(input.Decode(&msg))
		switch head := decode[header](msg.Body); {
		case head.InReplyTo != 0:
			n.transport.deliverResponse(head.InReplyTo, msg.Body)
		case head.Type == "init":
			n = startNode(msg.Dest, head.NodeIDs)
			n.transport.send(msg.Src, header{Type: "init_ok", InReplyTo: head.MsgID})
		case head.Type == "read" || head.Type == "write" || head.Type == "cas":
			go func() { n.transport.send(msg.Src, header{InReplyTo: head.MsgID}, n.serve(decode[request](msg.Body))) }()
		default:
			go n.transport.serveRPC(msg, head)
		}
	}
}

func encode(value any) []byte { return must(json.Marshal(value)) }

func decode[T any](data []byte) (value T) {
	check(json.Unmarshal(data, &value))
	return value
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}
