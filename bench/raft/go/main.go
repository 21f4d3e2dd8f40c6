// Command raft is a key-value node for the lin-kv workload. It replicates every operation, including reads, with Raft:
// D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014, figure 2.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"time"
)

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

// body has the fields of all message types.
type body struct {
	Type      string   `json:"type"`
	MsgID     *int     `json:"msg_id,omitempty"`
	InReplyTo *int     `json:"in_reply_to,omitempty"`
	NodeID    string   `json:"node_id,omitempty"`
	NodeIDs   []string `json:"node_ids,omitempty"`
	Code      int      `json:"code,omitempty"`

	Key   json.RawMessage `json:"key,omitempty"`
	Value json.RawMessage `json:"value,omitempty"`
	From  json.RawMessage `json:"from,omitempty"`
	To    json.RawMessage `json:"to,omitempty"`

	Term    int      `json:"term,omitempty"`
	Index   int      `json:"index,omitempty"`
	LogTerm int      `json:"log_term,omitempty"`
	Commit  int      `json:"commit,omitempty"`
	Success bool     `json:"success,omitempty"`
	Entries []entry  `json:"entries,omitempty"`
	Request *request `json:"request,omitempty"`
}

// request is a client's operation. ID is unique, so that an operation whose forwarding was duplicated is applied once.
type request struct {
	ID        string `json:"id"`
	Operation body   `json:"operation"`
}

// Maelstrom's error codes.
const (
	temporarilyUnavailable = 11
	keyDoesNotExist        = 20
	preconditionFailed     = 22
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func readMessages(inbox chan<- message) {
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<24)
	for lines.Scan() {
		var received message
		check(json.Unmarshal(lines.Bytes(), &received))
		inbox <- received
	}
	close(inbox)
}

func main() {
	inbox := make(chan message, 64)
	go readMessages(inbox)

	first := <-inbox
	node := newNode(first.Body.NodeID, first.Body.NodeIDs)
	node.send(first.Src, body{Type: "init_ok", InReplyTo: first.Body.MsgID})

	heartbeats := time.NewTicker(heartbeatInterval)
	for {
		select {
		case received, isOpen := <-inbox:
			if !isOpen {
				return
			}
			node.receive(received)
		case <-heartbeats.C:
			node.replicate()
		case <-node.electionTimer.C:
			node.campaign()
		}
	}
}
