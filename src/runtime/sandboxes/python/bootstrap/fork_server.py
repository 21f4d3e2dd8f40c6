"""Sets up the interpreter once, then forks a process for each start of a node. `fork-server.ts` is the client."""

import gc
import os
import posix
import sys
from _signal import SIGKILL
from json import dumps
from select import select

from . import addresses, channel, clock, coverage, entropy, files, native_imports, polling, preload, program
from . import restrictions, streams, threads

CREATE_FIFOS, FORK, LIST_SITES, TAKE_COVERAGE = b"c", b"f", b"s", b"t"


def main(settings, startup_modules):
    sys.dont_write_bytecode = True
    # The order matters: a standard module must be imported after the functions that it copies have been replaced.
    for part in (addresses, clock, threads, streams, files, entropy, polling, restrictions, native_imports):
        part.install()
    program.prepare(settings)
    preload.preload(settings, startup_modules)
    # The scheduler collects garbage at deterministic points. Frozen objects stay in pages shared with the children.
    gc.disable()
    gc.freeze()
    seed = serve(settings["requestPath"], settings["responsePath"])
    if seed is not None:
        program.run(settings, seed)


def serve(*paths):
    """Returns the seed in each child. The server returns None, once the simulator and the children are gone."""
    children = set()
    is_child = False
    try:
        create_fifos(paths)
        posix.write(1, b"\0")
        if not posix.read(0, 1):
            return None
        requests, responses = open_fifos(paths)
        posix.write(1, b"\0")
        null = posix.open(os.devnull, os.O_WRONLY)
        posix.dup2(null, 1)
        posix.dup2(null, 2)
        # Both descriptors reach end of file when the simulator's thread or process ends, however it ends.
        while 0 not in select([0, requests], [], [])[0]:
            request = posix.read(requests, 64)[channel.REQUEST_BYTES :]
            command, reply = request[:1], b""
            if command == CREATE_FIFOS:
                create_fifos(paths)
            elif command == FORK:
                pair = open_fifos(paths)
                pid = posix.fork()
                is_child = pid == 0
                for descriptor in (requests, responses, 0) if is_child else pair:
                    posix.close(descriptor)
                if is_child:
                    channel.connect(*pair)
                    return int(request[1:])
                children.add(pid)
                children -= {each for each in children if posix.waitpid(each, os.WNOHANG)[0]}
            elif command == LIST_SITES:
                reply = dumps(coverage.files).encode()
            elif command == TAKE_COVERAGE:
                reply = coverage.take()
            else:
                break
            posix.write(responses, channel.HEADER.pack(channel.WAIT, len(reply)) + reply)
        return None
    finally:
        if not is_child:
            clean_up(children, paths)


def create_fifos(paths):
    for path in paths:
        posix.mkfifo(path, 0o600)


def open_fifos(paths):
    """Opens the FIFOs and removes their names. If the simulator is gone, this fails instead of blocking."""
    pair = [posix.open(path, mode | os.O_NONBLOCK) for path, mode in zip(paths, (os.O_RDONLY, os.O_WRONLY))]
    for path, descriptor in zip(paths, pair):
        posix.set_blocking(descriptor, True)
        posix.unlink(path)
    return pair


def clean_up(children, paths):
    for pid in children:
        posix.kill(pid, SIGKILL)
    for path in paths:
        try:
            posix.unlink(path)
        except FileNotFoundError:
            pass
    for pid in children:
        posix.waitpid(pid, 0)
