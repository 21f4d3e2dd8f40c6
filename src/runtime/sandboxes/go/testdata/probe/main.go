// Command probe runs the command on each line of its standard input, and prints the results.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

var (
	version  = "unset"
	variant  = "plain"
	counter  int
	retained [][]byte

	released     atomic.Bool
	releaseMutex sync.Mutex
	release      = make(chan struct{})
)

var commands = map[string]func(argument string){
	"echo":  func(text string) { fmt.Println(text) },
	"count": func(string) { counter++; fmt.Println(counter) },
	"settings": func(string) {
		directory, _ := os.Getwd()
		fmt.Println(version, variant, os.Args[1:], os.Getenv("GREETING"), directory)
	},
	"files": files,
	"save": func(text string) {
		name, mode, _ := strings.Cut(text, " ")
		file, _ := os.Create(filepath.Join(os.TempDir(), name))
		_, err := file.WriteString(name)
		if err == nil && mode == "synced" {
			err = file.Sync()
		}
		if err != nil {
			fmt.Println(errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EIO))
		}
	},
	"after": func(text string) {
		delay, _ := time.ParseDuration(text)
		time.AfterFunc(delay, func() { fmt.Println(time.Now().UTC().Format("2006-01-02T15:04:05.00")) })
	},
	"random":   random,
	"identity": func(string) { fmt.Println(os.Getpid(), time.Now().UnixNano()) },
	"race":     race,
	"shrink":   shrink,
	"poll":     poll,
	"release": func(string) {
		released.Store(true)
		releaseMutex.Unlock()
		close(release)
	},
	"allocate": func(string) {
		for i := 0; i < 200; i++ {
			retained = append(retained[len(retained)/2:], []byte(strings.Repeat("x", 100_000)))
		}
		fmt.Printf("%p\n", retained[0])
	},
	"hoard":   func(string) { retained = append(retained, make([]byte, 1<<30)) },
	"recurse": func(string) { fmt.Println(depth(5_000_000)) },
	"panic":   func(string) { var counts map[string]int; counts["a"]++ },
	"exit":    func(string) { fmt.Print("unfinished"); os.Exit(3) },
	"spawn":   spawn,
	"link":    link,
	"lookup":  lookUp,
}

func spawn(string) { defer func() { recover() }(); exec.Command("true").Run() }

func link(string) { os.Symlink("a", filepath.Join(os.TempDir(), "b")) }

func lookUp(string) {
	_, own := os.Executable()
	_, other := exec.LookPath("git")
	fmt.Println(own != nil, other != nil)
}

func depth(n int) int {
	if n == 0 {
		return 0
	}
	return depth(n-1) + 1
}

func files(string) {
	path := func(name string) string { return filepath.Join(os.TempDir(), name) }
	fmt.Println(os.MkdirAll(path("a/b"), 0o755), os.WriteFile(path("a/new"), []byte("hello"), 0o644))
	fmt.Println(os.Rename(path("a/new"), path("a/log")))
	log, _ := os.OpenFile(path("a/log"), os.O_WRONLY|os.O_APPEND, 0)
	log.WriteString(", world")
	fmt.Println(log.Sync(), log.Close())

	file, _ := os.OpenFile(path("a/log"), os.O_RDWR, 0)
	file.WriteAt([]byte("J"), 0)
	file.Truncate(10)
	fmt.Println(file.Seek(-3, io.SeekEnd))
	rest, _ := io.ReadAll(file)
	start := make([]byte, 4)
	file.ReadAt(start, 0)
	status, _ := file.Stat()
	fmt.Println(string(start), string(rest), status.Size(), status.Mode().IsRegular())

	_, missing := os.ReadFile(path("missing"))
	_, existing := os.OpenFile(path("a/log"), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	fmt.Println(errors.Is(missing, fs.ErrNotExist), errors.Is(existing, fs.ErrExist), os.Remove(path("a")) != nil)
	directory, _ := os.Open(path("a"))
	fmt.Println(directory.Sync())

	// These entries need more than one buffer of the directory reader.
	for i := 0; i < 150; i++ {
		os.WriteFile(path(fmt.Sprintf("a/b/%060d", i)), nil, 0o644)
	}
	entries, _ := os.ReadDir(path("a"))
	many, _ := os.ReadDir(path("a/b"))
	fmt.Println(entries, len(many), os.RemoveAll(path("a")))
	fmt.Println(os.ReadDir(os.TempDir()))
}

// random prints a random number, the order of a map, and the choices of a select.
func random(string) {
	fmt.Println(rand.Int63())
	keys, order, choices := map[int]bool{}, "", ""
	closed := make(chan int)
	close(closed)
	for i := 0; i < 32; i++ {
		keys[i] = true
		select {
		case <-closed:
			choices += "a"
		case <-closed:
			choices += "b"
		}
	}
	for key := range keys {
		order += fmt.Sprint(key, " ")
	}
	fmt.Println(order)
	fmt.Println(choices)
}

// race loses an increment if a goroutine is preempted between its load and its store. The pool pins goroutines, and the
// collector scans the stacks of the preempted ones.
func race(string) {
	var total atomic.Int64
	var group sync.WaitGroup
	pool := sync.Pool{New: func() any { return new(int) }}
	for i := 0; i < 4; i++ {
		group.Add(1)
		go func() {
			defer group.Done()
			for j := 0; j < 250; j++ {
				value := total.Load()
				pool.Put(pool.Get())
				total.CompareAndSwap(value, value+1)
			}
			runtime.GC()
		}()
	}
	go func() { group.Wait(); fmt.Println(total.Load()) }()
}

// shrink counts in a variable on the stack, which a collection moves while the goroutine is preempted.
func shrink(string) {
	go func() {
		depth(2000)
		go func() { runtime.GC() }()
		var total int32
		for i := 0; i < 30_000; i++ {
			atomic.AddInt32(&total, 1)
		}
		fmt.Println(total)
	}()
}

// poll starts goroutines that wait for the release command without ever blocking.
func poll(string) {
	releaseMutex.Lock()
	unlocked := func() bool {
		if !releaseMutex.TryLock() {
			return released.Load()
		}
		releaseMutex.Unlock()
		return true
	}
	conditions := map[string]func() bool{
		"atomic":  released.Load,
		"lock":    unlocked,
		"gosched": func() bool { runtime.Gosched(); return counter > 0 },
		"select": func() bool {
			select {
			case <-release:
				return true
			default:
				return false
			}
		},
	}
	for name, isDone := range conditions {
		go func(name string, isDone func() bool) {
			for !isDone() {
			}
			fmt.Println(name)
		}(name, isDone)
	}
}

func main() {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		name, argument, _ := strings.Cut(lines.Text(), " ")
		commands[name](argument)
	}
}
