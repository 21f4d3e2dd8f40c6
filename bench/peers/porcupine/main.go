// Checks histories with Porcupine and prints the cost as one line of JSON:
//
//	porcupine-peer etcd|register|kv|kv-whole TIMEOUT_MS ROUNDS FILE...
//
// etcd: Jepsen's log of a compare-and-set register. register: lines "c|r operation client 1|0 value". kv: EDN lines of a key-value store,
// checked key by key; kv-whole: the same store as a single object. Reading the files is not measured; a round checks all of them.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"syscall"
	"time"

	"github.com/anishathalye/porcupine"
)

type subject struct {
	model porcupine.Model
	read  func(text string) []porcupine.Event
}

var subjects = map[string]subject{
	"etcd":     {registerModel(nothing), readJepsenLog},
	"register": {registerModel(0), readRegister},
	"kv":       {partitionedStoreModel, readStore},
	"kv-whole": {wholeStoreModel, readStore},
}

type result struct {
	Verdicts  []porcupine.CheckResult `json:"verdicts"`
	WallMs    []float64               `json:"wallMs"`
	CPUMs     []float64               `json:"cpuMs"`
	PeakBytes int64                   `json:"peakBytes"`
}

func main() {
	if len(os.Args) < 5 {
		log.Fatal("usage: porcupine-peer etcd|register|kv|kv-whole TIMEOUT_MS ROUNDS FILE...")
	}
	subject, known := subjects[os.Args[1]]
	if !known {
		log.Fatalf("unknown subject %s", os.Args[1])
	}
	timeout := time.Duration(number(os.Args[2])) * time.Millisecond
	histories := [][]porcupine.Event{}
	for _, file := range os.Args[4:] {
		text, err := os.ReadFile(file)
		if err != nil {
			log.Fatal(err)
		}
		histories = append(histories, subject.read(string(text)))
	}
	stats := result{}
	for round := 0; round < number(os.Args[3]); round++ {
		stats.Verdicts = nil
		start, cpuBefore := time.Now(), usage()
		for _, history := range histories {
			stats.Verdicts = append(stats.Verdicts, porcupine.CheckEventsTimeout(subject.model, history, timeout))
		}
		stats.WallMs = append(stats.WallMs, float64(time.Since(start).Microseconds())/1000)
		stats.CPUMs = append(stats.CPUMs, cpuMs(usage())-cpuMs(cpuBefore))
	}
	stats.PeakBytes = usage().Maxrss * 1024
	line, err := json.Marshal(stats)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(string(line))
}

func usage() syscall.Rusage {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		log.Fatal(err)
	}
	return usage
}

func cpuMs(usage syscall.Rusage) float64 {
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e6
}

func number(text string) int {
	value, err := strconv.Atoi(text)
	if err != nil {
		log.Fatal(err)
	}
	return value
}
