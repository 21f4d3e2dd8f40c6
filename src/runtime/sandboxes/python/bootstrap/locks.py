"""The native synchronization primitives, on the scheduler. `threading` and `queue` build all others from them."""

from collections import deque
from types import GenericAlias

from . import scheduler
from .scheduler import preempt


class Lock:
    """Like a real lock, this one is not fair: a running thread can take it before a woken one does."""

    __slots__ = ("_owner", "_waiters", "__weakref__")
    _is_preemptible = True

    def __init__(self):
        self._owner = None
        self._waiters = []

    def acquire(self, blocking=True, timeout=-1):
        if timeout != -1 and (timeout < 0 or not blocking):
            raise ValueError("a timeout must be positive, and needs a blocking call")
        if self._is_preemptible:
            preempt()
        if self._owner is not None:
            if not blocking or timeout == 0:
                return False
            deadline = scheduler.deadline_after(None if timeout == -1 else timeout)
            while self._owner is not None:
                if scheduler.now >= deadline:
                    return False
                scheduler.wait(deadline, self._waiters)
        self._owner = scheduler.current
        return True

    def release(self):
        if self._owner is None:
            raise RuntimeError("release unlocked lock")
        self._owner = None
        if self._waiters:
            scheduler.wake_one(self._waiters)
        if self._is_preemptible:
            preempt()

    def locked(self):
        return self._owner is not None

    def __enter__(self):
        self.acquire()
        scheduler.current.locks_held += 1
        return True

    def __exit__(self, *exception):
        scheduler.current.locks_held -= 1
        self.release()

    def _at_fork_reinit(self):
        """Standard modules register this method. A simulated process cannot fork."""


class RLock(Lock):
    __slots__ = ("_count",)

    def acquire(self, blocking=True, timeout=-1):
        if self._owner is scheduler.current:
            self._count += 1
        elif Lock.acquire(self, blocking, timeout):
            self._count = 1
        else:
            return False
        return True

    def release(self):
        if self._owner is not scheduler.current:
            raise RuntimeError("cannot release un-acquired lock")
        self._count -= 1
        if not self._count:
            Lock.release(self)

    # `threading.Condition` calls the remaining methods.

    def _is_owned(self):
        return self._owner is scheduler.current

    def _recursion_count(self):
        return self._count if self._is_owned() else 0

    def _release_save(self):
        count = self._count
        Lock.release(self)
        return count

    def _acquire_restore(self, count):
        Lock.acquire(self)
        self._count = count


class InternalLock(Lock):
    """A lock without preemption points, for callers that may hold one of the interpreter's real locks."""

    __slots__ = ()
    _is_preemptible = False


class InternalRLock(RLock):
    __slots__ = ()
    _is_preemptible = False


class Empty(Exception):
    pass


class SimpleQueue:
    def __init__(self):
        self._items = deque()
        self._waiters = []

    def put(self, item, block=True, timeout=None):
        self._items.append(item)
        scheduler.wake_one(self._waiters)

    def get(self, block=True, timeout=None):
        if block and timeout is not None and timeout < 0:
            raise ValueError("'timeout' must be a non-negative number")
        preempt()
        deadline = scheduler.deadline_after(timeout)
        while not self._items:
            if not block or timeout == 0 or scheduler.now >= deadline:
                raise Empty()
            scheduler.wait(deadline, self._waiters)
        return self._items.popleft()

    def get_nowait(self):
        return self.get(False)

    def qsize(self):
        preempt()
        return len(self._items)

    def empty(self):
        return not self.qsize()

    put_nowait = put
    __class_getitem__ = classmethod(GenericAlias)
