module stores

go 1.23

require (
	github.com/syndtr/goleveldb v1.0.0
	github.com/tidwall/buntdb v1.3.2
	go.etcd.io/bbolt v1.4.3
)
