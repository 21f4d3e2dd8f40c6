"""The locks of `_thread`, on the scheduler. `threading` and `queue` build all other synchronization from them."""
from . import scheduler


class Lock:
    """Like a real lock, this one is not fair: a running thread can take it before a woken one does."""

    __slots__ = ("_owner", "_waiters", "__weakref__")
    _is_preemptible = True

    def __init__(self):
        self._owner = None
        self._waiters = []

    def acquire(self, blocking=True, timeout=-1):
        if timeout != -1 and (timeout < 0 or not blocking):
            raise ValueError("timeout value must be positive" if blocking else "can't specify a timeout for a non-blocking call")
        if self._is_preemptible:
            scheduler.preempt()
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
        for thread in self._waiters:
            if thread.is_waiting:
                scheduler.wake(thread)
                break
        if self._is_preemptible:
            scheduler.preempt()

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


class RLock:
    __slots__ = ("_lock", "_count", "__weakref__")
    _lock_type = Lock

    def __init__(self):
        self._lock = self._lock_type()
        self._count = 0

    def acquire(self, blocking=True, timeout=-1):
        if self._lock._owner is not scheduler.current and not self._lock.acquire(blocking, timeout):
            return False
        self._count += 1
        return True

    def release(self):
        if self._lock._owner is not scheduler.current:
            raise RuntimeError("cannot release un-acquired lock")
        self._count -= 1
        if not self._count:
            self._lock.release()

    def locked(self):
        return self._lock.locked()

    __enter__ = Lock.__enter__
    __exit__ = Lock.__exit__
    _at_fork_reinit = Lock._at_fork_reinit

    # `threading.Condition` calls the remaining methods.

    def _is_owned(self):
        return self._lock._owner is scheduler.current

    def _recursion_count(self):
        return self._count if self._is_owned() else 0

    def _release_save(self):
        count, self._count = self._count, 0
        self._lock.release()
        return count

    def _acquire_restore(self, count):
        self._lock.acquire()
        self._count = count


class InternalLock(Lock):
    """A lock without preemption points, for callers that may hold one of the interpreter's real locks."""

    __slots__ = ()
    _is_preemptible = False


class InternalRLock(RLock):
    __slots__ = ()
    _lock_type = InternalLock
