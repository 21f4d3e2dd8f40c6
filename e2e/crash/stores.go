// Serves a set from an embedded store that syncs every write. Usage: stores NAME FOLDER HOST PORT
package main

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"strings"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/tidwall/buntdb"
	"go.etcd.io/bbolt"
)

type set struct {
	add  func(key string) error
	scan func(visit func(key string)) error
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// The small write buffer makes a short run rotate the journal.
func openLevel(folder string) set {
	db, err := leveldb.OpenFile(folder, &opt.Options{WriteBuffer: 16 << 10})
	check(err)
	return set{
		func(key string) error { return db.Put([]byte(key), make([]byte, 100), &opt.WriteOptions{Sync: true}) },
		func(visit func(string)) error {
			keys := db.NewIterator(nil, nil)
			defer keys.Release()
			for keys.Next() {
				visit(string(keys.Key()))
			}
			return keys.Error()
		},
	}
}

// The low threshold makes a short run call Shrink.
func openBunt(folder string) set {
	db, err := buntdb.Open(folder + "/data.db")
	check(err)
	check(db.SetConfig(buntdb.Config{SyncPolicy: buntdb.Always, AutoShrinkMinSize: 1 << 10, AutoShrinkPercentage: 100}))
	return set{
		func(key string) error {
			return db.Update(func(tx *buntdb.Tx) error { _, _, err := tx.Set(key, "", nil); return err })
		},
		func(visit func(string)) error {
			return db.View(func(tx *buntdb.Tx) error {
				return tx.Ascend("", func(key, _ string) bool { visit(key); return true })
			})
		},
	}
}

func openBolt(folder string) set {
	name := []byte("set")
	db, err := bbolt.Open(folder+"/data.db", 0o600, nil)
	check(err)
	check(db.Update(func(tx *bbolt.Tx) error { _, err := tx.CreateBucketIfNotExists(name); return err }))
	return set{
		func(key string) error {
			return db.Update(func(tx *bbolt.Tx) error { return tx.Bucket(name).Put([]byte(key), nil) })
		},
		func(visit func(string)) error {
			return db.View(func(tx *bbolt.Tx) error {
				return tx.Bucket(name).ForEach(func(key, _ []byte) error { visit(string(key)); return nil })
			})
		},
	}
}

func main() {
	store := map[string]func(string) set{"goleveldb": openLevel, "buntdb": openBunt, "bbolt": openBolt}[os.Args[1]](os.Args[2])
	listener, err := net.Listen("tcp", net.JoinHostPort(os.Args[3], os.Args[4]))
	check(err)
	for {
		connection, err := listener.Accept()
		check(err)
		var keys []string
		if lines := bufio.NewScanner(connection); lines.Scan() && lines.Text() != "read" {
			check(store.add(lines.Text()))
		} else {
			check(store.scan(func(key string) { keys = append(keys, key) }))
		}
		fmt.Fprintf(connection, "[%s]\n", strings.Join(keys, ","))
		connection.Close()
	}
}
