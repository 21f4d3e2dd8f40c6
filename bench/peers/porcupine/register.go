package main

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/anishathalye/porcupine"
)

const nothing = -1

// registerInput is a read, a write or a compare-and-set.
type registerInput struct {
	f             string
	expected, new int
}

// registerOutput is the result of an operation. It is unknown after a timeout.
type registerOutput struct {
	unknown, failed bool
	read            int
}

func registerModel(initial int) porcupine.Model {
	return porcupine.Model{
		Init: func() interface{} { return initial },
		Hash: func(state interface{}) uint64 { return uint64(state.(int)) },
		Step: func(state, input, output interface{}) (bool, interface{}) {
			in, out, value := input.(registerInput), output.(registerOutput), state.(int)
			switch in.f {
			case "read":
				return out.unknown || out.read == value, value
			case "write":
				return true, in.new
			default:
				if value != in.expected {
					return out.unknown || out.failed, value
				}
				return out.unknown || !out.failed, in.new
			}
		},
	}
}

var logLine = regexp.MustCompile(`^INFO\s+jepsen\.util - (\d+)\s+:(\w+)\s+:(\w+)\s+(.*)$`)

func readJepsenLog(text string) []porcupine.Event {
	events := newEvents(registerOutput{unknown: true})
	for _, line := range strings.Split(text, "\n") {
		match := logLine.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		client, kind, f, value := number(match[1]), match[2], match[3], match[4]
		switch {
		case kind == "invoke":
			events.call(client, parseInput(f, value))
		case kind == "info":
			// The operation stays pending.
		case kind == "fail" && f == "read":
			// The process continues, so the read must be closed.
			events.returned(client, registerOutput{unknown: true})
		case f == "read":
			events.returned(client, registerOutput{read: valueOf(value)})
		default:
			events.returned(client, registerOutput{failed: kind == "fail"})
		}
	}
	return events.finished()
}

func parseInput(f, value string) registerInput {
	in := registerInput{f: f}
	switch f {
	case "write":
		in.new = valueOf(value)
	case "cas":
		if _, err := fmt.Sscanf(value, "[%d %d]", &in.expected, &in.new); err != nil {
			panic(err)
		}
	}
	return in
}

func valueOf(text string) int {
	if text == "nil" {
		return nothing
	}
	return number(text)
}

func readRegister(text string) []porcupine.Event {
	events := newEvents(registerOutput{unknown: true})
	for _, line := range strings.Split(text, "\n") {
		fields := strings.Fields(line)
		if len(fields) != 5 {
			continue
		}
		client, isWrite, value := number(fields[2]), fields[3] == "1", number(fields[4])
		switch {
		case fields[0] == "r":
			events.returned(client, registerOutput{read: value})
		case isWrite:
			events.call(client, registerInput{f: "write", new: value})
		default:
			events.call(client, registerInput{f: "read"})
		}
	}
	return events.finished()
}
