"""Simulates quorum staleness in vectorized numpy, with no loop over trials.

The model is WARS (Bailis et al., PVLDB 5(8), 2012): each replica has four delays, for the write, its acknowledgement, the read request and its response.
Reads {"rows": [{"delays", "read_quorum", "write_quorum"}], "replicas", "trials", "samples"} on stdin, and prints one JSON line per row:
{"read_p999", "write_p999", "visibility_p999", "consistent", "cpu_s": [...]}. --versions prints the installed versions.
"""

import json
import platform
import sys
import time

import numpy


def sample(random, delay, shape):
    """Samples a mixture of a Pareto and an exponential distribution."""
    slow = random.standard_exponential(shape) / delay["rate"]
    heavy = delay["minimum"] * numpy.exp(random.standard_exponential(shape) / delay["shape"])
    return numpy.where(random.random(shape) < delay["share"], heavy, slow)


def remote(random, remote_ms, shape):
    """Only one replica is in the coordinator's region."""
    nearest = random.integers(0, shape[1], size=shape[0])
    return numpy.where(numpy.arange(shape[1]) == nearest[:, None], 0.0, remote_ms)


def simulate(random, row, replicas, trials):
    shape = (trials, replicas)
    delays = row["delays"]
    arrived = sample(random, delays["write"], shape)
    acknowledgement = sample(random, delays["answer"], shape)
    request = sample(random, delays["answer"], shape)
    answer = sample(random, delays["answer"], shape)
    if delays["remote_ms"] > 0:
        distance = remote(random, delays["remote_ms"], shape)
        arrived += distance
        acknowledgement += distance
        distance = remote(random, delays["remote_ms"], shape)
        request += distance
        answer += distance
    written = numpy.partition(arrived + acknowledgement, row["write_quorum"] - 1, axis=1)[:, row["write_quorum"] - 1]
    round_trip = request + answer
    read = numpy.partition(round_trip, row["read_quorum"] - 1, axis=1)[:, row["read_quorum"] - 1]
    lag = numpy.where(round_trip <= read[:, None], arrived - request, numpy.inf).min(axis=1)
    stale = numpy.maximum(0, lag - written)
    return read, written, stale


def high_percentile(values):
    rank = int(numpy.ceil(len(values) * 0.999)) - 1
    return float(numpy.partition(values, rank)[rank])


def measure(row, replicas, trials, samples):
    cpu = []
    for seed in range(samples):
        random = numpy.random.Generator(numpy.random.SFC64(seed))
        start = time.process_time()
        read, written, stale = simulate(random, row, replicas, trials)
        result = {
            "read_p999": high_percentile(read),
            "write_p999": high_percentile(written),
            "visibility_p999": high_percentile(stale),
            "consistent": float((stale == 0).mean()),
        }
        cpu.append(time.process_time() - start)
    return {**result, "cpu_s": cpu}


def main():
    if "--versions" in sys.argv:
        print(f"numpy {numpy.__version__}, CPython {platform.python_version()}")
        return
    work = json.load(sys.stdin)
    for row in work["rows"]:
        print(json.dumps(measure(row, work["replicas"], work["trials"], work["samples"])), flush=True)


main()
