"""Seeded randomness, and fixed answers to questions about the machine."""

import os
import random

from .patching import after_import, patch_module

CPU_COUNT = 4

source = random.Random(0)
pid = 1


def seed(value):
    global pid
    source.seed(f"entropy {value}")
    pid = source.randrange(1000, 4_000_000)
    random.seed()


def install():
    seed_generator = random.Random.seed

    def seed_from_source(self, a=None, version=2):
        seed_generator(self, source.getrandbits(128) if a is None else a, version)

    random.Random.seed = seed_from_source
    random.seed = random._inst.seed
    patch_module(random, _urandom=source.randbytes)
    patch_module(
        os,
        urandom=source.randbytes,
        getrandom=lambda size, flags=0: source.randbytes(size),
        getpid=lambda: pid,
        getppid=lambda: 1,
        cpu_count=lambda: CPU_COUNT,
        process_cpu_count=lambda: CPU_COUNT,
        sched_getaffinity=lambda process: set(range(CPU_COUNT)),
    )
    after_import("uuid", patch_uuid)


def patch_uuid(uuid):
    # Without the native generator, `uuid1` uses `time` and `random`.
    uuid._generate_time_safe = None
    uuid.getnode = lambda: 1 << 40 | pid
