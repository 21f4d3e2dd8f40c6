package main

import "github.com/anishathalye/porcupine"

// events builds a history. Porcupine has no pending operations, so they return at the end with an output that matches any state.
type events struct {
	list    []porcupine.Event
	open    map[int]int
	calls   int
	unknown interface{}
}

func newEvents(unknown interface{}) *events {
	return &events{open: map[int]int{}, unknown: unknown}
}

func (events *events) call(client int, input interface{}) {
	id := events.calls
	events.calls++
	events.open[client] = id
	events.list = append(events.list, porcupine.Event{ClientId: client, Kind: porcupine.CallEvent, Value: input, Id: id})
}

func (events *events) returned(client int, output interface{}) {
	id := events.open[client]
	delete(events.open, client)
	event := porcupine.Event{ClientId: client, Kind: porcupine.ReturnEvent, Value: output, Id: id}
	events.list = append(events.list, event)
}

func (events *events) finished() []porcupine.Event {
	for client := range events.open {
		events.returned(client, events.unknown)
	}
	return events.list
}
