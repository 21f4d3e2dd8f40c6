"""`select`, `selectors` and the socket pair that wakes an asyncio event loop, on simulated descriptors."""

import select
import sys

from . import channel, scheduler, streams
from .patching import after_import, patch_module

# An event loop polls once per batch of callbacks, so an empty poll is weak evidence of a busy-wait loop.
EVENT_LOOP_POLL_WEIGHT = 5


def wait_until_ready(readers, writers, timeout, is_event_loop=False):
    """Returns the readable and the writable ones."""
    if timeout == 0:
        scheduler.poll(EVENT_LOOP_POLL_WEIGHT if is_event_loop else streams.EMPTY_READ_WEIGHT)
    deadline = scheduler.deadline_after(timeout)
    while True:
        readable, wait_lists = [], []
        for each in readers:
            description = streams.lookup(each)
            wait_lists.append(description.waiters)
            if description.is_readable():
                readable.append(each)
        writable = [each for each in writers if streams.lookup(each).is_writable] if writers else []
        if readable or writable or timeout == 0 or scheduler.now >= deadline:
            return readable, writable
        if is_event_loop or timeout is None:
            scheduler.wait(deadline, *wait_lists)
        else:
            scheduler.sleep((deadline - scheduler.clock) / 1e6, *wait_lists)


def simulated_select(readers, writers, exceptional, timeout=None):
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    return (*wait_until_ready(list(readers), list(writers), timeout), [])


class Poll:
    units_per_second = 1000

    def __init__(self, *args, **kwargs):
        self._masks = {}

    def register(self, file, eventmask=select.POLLIN | select.POLLOUT):
        self._masks[file if isinstance(file, int) else file.fileno()] = eventmask

    modify = register

    def unregister(self, file):
        del self._masks[file if isinstance(file, int) else file.fileno()]

    def poll(self, timeout=None, maxevents=-1):
        readable, writable = wait_until_ready(
            [descriptor for descriptor, mask in self._masks.items() if mask & select.POLLIN],
            [descriptor for descriptor, mask in self._masks.items() if mask & select.POLLOUT],
            None if timeout is None or timeout < 0 else timeout / self.units_per_second,
        )
        return [(each, select.POLLIN) for each in readable] + [(each, select.POLLOUT) for each in writable]


class Epoll(Poll):
    units_per_second = 1

    def close(self):
        self._masks.clear()

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.close()


class PairedSocket:
    """The part of a socket that is needed to wake a selector."""

    def __init__(self, incoming, outgoing):
        self._incoming, self._outgoing = incoming, outgoing
        streams.lookup(incoming).outgoing = streams.lookup(outgoing)

    def fileno(self):
        return self._incoming

    def setblocking(self, blocking):
        streams.lookup(self._incoming).is_blocking = blocking

    def recv(self, size):
        return streams.read(self._incoming, size)

    def send(self, data):
        return streams.write(self._outgoing, data)

    sendall = send

    def close(self):
        if self._incoming >= 0:
            streams.close(self._incoming)
            streams.close(self._outgoing)
            self._incoming = self._outgoing = -1

    def __getattr__(self, name):
        channel.refuse(f"socket.{name} on a socket pair")


def socketpair(*args, **kwargs):
    (left_in, right_out), (right_in, left_out) = streams.pipe(), streams.pipe()
    return PairedSocket(left_in, left_out), PairedSocket(right_in, right_out)


def patch_selectors(selectors):
    class Selector(selectors.SelectSelector):
        def _select(self, readers, writers, exceptional, timeout):
            return (*wait_until_ready(readers, writers, timeout, is_event_loop="asyncio" in sys.modules), [])

    selectors.DefaultSelector = selectors.KqueueSelector = Selector


def install():
    patch_module(select, select=simulated_select)
    vars(select).pop("kqueue", None)
    select.poll = Poll
    if hasattr(select, "epoll"):
        select.epoll = Epoll
    sys.modules.pop("selectors", None)
    after_import("selectors", patch_selectors)
    after_import("socket", lambda socket: patch_module(socket, socketpair=socketpair, gethostname=lambda: "localhost"))
