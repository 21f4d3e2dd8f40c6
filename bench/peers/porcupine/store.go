package main

import (
	"hash/maphash"
	"maps"
	"regexp"
	"strings"

	"github.com/anishathalye/porcupine"
)

// storeInput is a get, put or append on a key-value store of strings.
type storeInput struct {
	f, key, value string
}

var seed = maphash.MakeSeed()

func step(before string, in storeInput, out string) (bool, string) {
	switch in.f {
	case "get":
		return out == before, before
	case "put":
		return true, in.value
	default:
		return true, before + in.value
	}
}

// Partitioning by key is Porcupine's best case.
var partitionedStoreModel = porcupine.Model{
	PartitionEvent: func(history []porcupine.Event) [][]porcupine.Event {
		partitionOfKey := map[string]int{}
		partitionOfCall := map[int]int{}
		parts := [][]porcupine.Event{}
		for _, event := range history {
			if event.Kind == porcupine.CallEvent {
				key := event.Value.(storeInput).key
				if _, known := partitionOfKey[key]; !known {
					partitionOfKey[key] = len(parts)
					parts = append(parts, nil)
				}
				partitionOfCall[event.Id] = partitionOfKey[key]
			}
			partition := partitionOfCall[event.Id]
			parts[partition] = append(parts[partition], event)
		}
		return parts
	},
	Init: func() interface{} { return "" },
	Step: func(state, input, output interface{}) (bool, interface{}) {
		ok, after := step(state.(string), input.(storeInput), output.(string))
		return ok, after
	},
	Hash: func(state interface{}) uint64 { return maphash.String(seed, state.(string)) },
}

// wholeStoreModel treats the store as a single object.
var wholeStoreModel = porcupine.Model{
	Init: func() interface{} { return map[string]string{} },
	Step: func(state, input, output interface{}) (bool, interface{}) {
		before, in := state.(map[string]string), input.(storeInput)
		ok, value := step(before[in.key], in, output.(string))
		if !ok || in.f == "get" {
			return ok, before
		}
		after := maps.Clone(before)
		after[in.key] = value
		return true, after
	},
	Equal: func(one, other interface{}) bool {
		return maps.Equal(one.(map[string]string), other.(map[string]string))
	},
	Hash: func(state interface{}) uint64 {
		hash := uint64(0)
		for key, value := range state.(map[string]string) {
			hash += maphash.String(seed, key+"="+value)
		}
		return hash
	},
}

var storeLine = regexp.MustCompile(`:process (\d+), :type :(\w+), :f :(\w+), :key "(.*?)", :value (?:nil|"(.*)")}`)

func readStore(text string) []porcupine.Event {
	events := newEvents("")
	for _, line := range strings.Split(text, "\n") {
		match := storeLine.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		client, value := number(match[1]), match[5]
		if match[2] == "invoke" {
			events.call(client, storeInput{match[3], match[4], value})
		} else {
			events.returned(client, value)
		}
	}
	return events.finished()
}
