#!/bin/sh
# Starts real servers with the generated settings, and prints the effective values as JSON.
set -eu

port=$((20000 + $$ % 10000))

etcd --config-file etcd.conf.yml >etcd.log 2>&1 &
etcd_pid=$!
redis-server sentinel.conf --sentinel --bind 127.0.0.1 --port "$port" >sentinel.log 2>&1 &
sentinel_pid=$!
redis-server redis.conf --cluster-enabled yes --bind 127.0.0.1 --port "$((port + 1))" --save '' >redis.log 2>&1 &
trap 'kill $! $sentinel_pid $etcd_pid 2>/dev/null || true' EXIT

# Wait until all three servers are up.
tries=0
until grep -q '"election-timeout":' etcd.log && [ "$(redis-cli -p "$port" ping 2>/dev/null)" = PONG ] &&
  [ "$(redis-cli -p "$((port + 1))" ping 2>/dev/null)" = PONG ]; do
  tries=$((tries + 1))
  [ "$tries" -lt 300 ] || { cat etcd.log sentinel.log redis.log; exit 1; }
  sleep 0.1
done

# etcd prints durations in seconds or milliseconds.
etcd_ms() {
  grep -om1 "\"$1\":\"[0-9.]*m*s\"" etcd.log | sed 's/.*"\([0-9.]*\)\(m*\)s"$/\1 \2/' | awk '{ print ($2 == "m" ? $1 : $1 * 1000) }'
}

sentinel() {
  redis-cli -p "$port" sentinel master mymaster | grep -A1 -x "$1" | tail -1
}

printf '{"etcd":{"heartbeat-interval":%s,"election-timeout":%s},' "$(etcd_ms heartbeat-interval)" "$(etcd_ms election-timeout)"
printf '"redis-cluster":{"cluster-node-timeout":%s},' \
  "$(redis-cli -p "$((port + 1))" config get cluster-node-timeout | tail -1)"
printf '"redis-sentinel":{"down-after-milliseconds":%s,"failover-timeout":%s}}\n' \
  "$(sentinel down-after-milliseconds)" "$(sentinel failover-timeout)"
