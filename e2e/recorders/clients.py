"""Five Redis clients that record a history as in docs/test/recording-histories.md. Arguments: workload, write port, read port."""
import random, socket, sys, threading

workload, write_port, read_port = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
CAS = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) return 1 end return 0"


class Redis:
    def __init__(self, port):
        self.stream = socket.create_connection(("127.0.0.1", port), 10).makefile("rwb", 0)

    def __call__(self, *words):
        parts = [str(word).encode() for word in words]
        self.stream.write(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts))
        kind, rest = self.stream.read(1), self.stream.readline()[:-2]
        if kind == b"-":
            raise RuntimeError(rest.decode())
        if kind == b"$":
            return None if rest == b"-1" else self.stream.read(int(rest) + 2)[:-2]
        return int(rest) if kind == b":" else rest


def client(process):
    primary, reader = Redis(write_port), Redis(read_port)
    rng = random.Random(process)
    for step in range(60):
        if workload == "incr":
            record(process, "incr", None, lambda: primary("INCR", "n"))
        elif workload == "lock":
            if record(process, "acquire", None, lambda: primary("SET", "lock", process, "NX")) is not None:
                record(process, "release", None, lambda: primary("DEL", "lock"))
        elif rng.random() < 0.5:
            record(process, "read", None, lambda: reader("GET", workload))
        elif workload == "cas":
            old, new = rng.randrange(3), rng.randrange(3)
            record(process, "cas", [old, new], lambda: primary("EVAL", CAS, 1, "cas", old, new))
        else:
            value = 1000 * process + step
            record(process, "write", value, lambda: primary("SET", "register", value))


Redis(write_port)("SET", "cas", 0)
threads = [threading.Thread(target=client, args=[process]) for process in range(5)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
