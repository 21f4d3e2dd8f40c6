"""Simulates thundering herds in vectorized numpy: each step processes the next successful write of every trial.

Clients read a row's version and write if it is still the same, else wait with jitter and try again (M. Brooker, AWS Architecture Blog, 2015).
Reads {"rows": [{"clients", "jitter_mode", "initial_ms", "cap_ms", "multiplier"}], "trials", "samples"} on stdin, and prints one JSON line per row:
{"completion_ms", "calls", "cpu_s": [...]}. --versions prints the installed versions.
"""

import json
import platform
import sys
import time

import numpy


def messages(random, count, size):
    """Total delay of `count` consecutive messages. A sum of normal variables is normal."""
    return numpy.abs(random.normal(10 * count, 2 * count**0.5, size))


def wait(random, row, retries, before):
    size = len(retries)
    if row["jitter_mode"] == "decorrelated":
        high = 3 * numpy.where(retries == 1, row["initial_ms"], before)
        return numpy.minimum(row["cap_ms"], random.uniform(row["initial_ms"], high, size))
    backoff = numpy.minimum(row["cap_ms"], row["initial_ms"] * row["multiplier"] ** (retries - 1.0))
    return random.random(size) * backoff


def simulate(random, row, trials):
    """The earliest write succeeds, and clients that read before it retry. Batching them is twice as fast as one write at a time."""
    shape = (trials, row["clients"])
    read = messages(random, 1, shape)
    due = read + messages(random, 2, shape)
    retries = numpy.zeros(shape, dtype=int)
    waits = numpy.zeros(shape)
    every = numpy.arange(trials)
    calls = read.size
    for _ in range(row["clients"]):
        client = due.argmin(axis=1)
        written = due[every, client]
        read[every, client] = numpy.inf
        due[every, client] = numpy.inf

        failed = numpy.flatnonzero(read <= written[:, None])
        calls += len(failed)
        retry = retries.ravel()[failed] + 1
        pause = wait(random, row, retry, waits.ravel()[failed])
        retries.ravel()[failed] = retry
        waits.ravel()[failed] = pause
        arrived = due.ravel()[failed] + pause + messages(random, 2, len(failed))
        read.ravel()[failed] = arrived
        due.ravel()[failed] = arrived + messages(random, 2, len(failed))
    return float(written.mean()) + 10, calls / trials


def measure(row, trials, samples):
    random = numpy.random.default_rng(1)
    simulate(random, row, 10)
    cpu = []
    for _ in range(samples):
        start = time.process_time()
        completion_ms, calls = simulate(random, row, trials)
        cpu.append(time.process_time() - start)
    return {"completion_ms": completion_ms, "calls": calls, "cpu_s": cpu}


def main():
    if "--versions" in sys.argv:
        print(f"numpy {numpy.__version__}, CPython {platform.python_version()}")
        return
    work = json.load(sys.stdin)
    for row in work["rows"]:
        print(json.dumps(measure(row, work["trials"], work["samples"])), flush=True)


main()
