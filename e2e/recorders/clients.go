// Five Redis clients that record a history as in docs/test/recording-histories.md. Arguments: workload, write port, read port.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net"
	"os"
	"strconv"
	"strings"
	"sync"
)

const cas = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) return 1 end return 0"

type redis struct {
	net.Conn
	reader *bufio.Reader
}

func connect(port string) redis {
	conn, err := net.Dial("tcp", "127.0.0.1:"+port)
	if err != nil {
		panic(err)
	}
	return redis{conn, bufio.NewReader(conn)}
}

func (r redis) call(words ...any) (any, error) {
	fmt.Fprintf(r, "*%d\r\n", len(words))
	for _, word := range words {
		text := fmt.Sprint(word)
		fmt.Fprintf(r, "$%d\r\n%s\r\n", len(text), text)
	}
	line, err := r.reader.ReadString('\n')
	if err != nil {
		return nil, err
	}
	kind, rest := line[0], strings.TrimSpace(line[1:])
	switch {
	case kind == '-':
		return nil, errors.New(rest)
	case kind == ':':
		return strconv.Atoi(rest)
	case kind != '$':
		return rest, nil
	case rest == "-1":
		return nil, nil
	}
	length, _ := strconv.Atoi(rest)
	value := make([]byte, length+2)
	_, err = io.ReadFull(r.reader, value)
	return string(value[:length]), err
}

func client(process int, workload, writePort, readPort string) {
	primary, reader := connect(writePort), connect(readPort)
	rng := rand.New(rand.NewSource(int64(process)))
	for step := 0; step < 60; step++ {
		switch {
		case workload == "incr":
			Record(process, "incr", nil, func() (any, error) { return primary.call("INCR", "n") })
		case workload == "lock":
			got, _ := Record(process, "acquire", nil, func() (any, error) { return primary.call("SET", "lock", process, "NX") })
			if got != nil {
				Record(process, "release", nil, func() (any, error) { return primary.call("DEL", "lock") })
			}
		case rng.Intn(2) == 0:
			Record(process, "read", nil, func() (any, error) { return reader.call("GET", workload) })
		case workload == "cas":
			from, to := rng.Intn(3), rng.Intn(3)
			Record(process, "cas", []int{from, to}, func() (any, error) { return primary.call("EVAL", cas, 1, "cas", from, to) })
		default:
			value := 1000*process + step
			Record(process, "write", value, func() (any, error) { return primary.call("SET", "register", value) })
		}
	}
}

func main() {
	connect(os.Args[2]).call("SET", "cas", 0)
	var all sync.WaitGroup
	for process := 0; process < 5; process++ {
		all.Add(1)
		go func() {
			defer all.Done()
			client(process, os.Args[1], os.Args[2], os.Args[3])
		}()
	}
	all.Wait()
}
