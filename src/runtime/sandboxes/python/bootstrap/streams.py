"""The descriptor table, the standard streams and pipes, and the functions of `os` that take a descriptor."""

import errno
import fcntl
import io
import os
import stat
import sys
from math import inf

from . import channel, scheduler
from .locks import InternalLock
from .patching import patch_module

# Simulated descriptors are numbered above the real ones, so that a native function cannot reach a real file.
FIRST_DESCRIPTOR = 100
EMPTY_READ_WEIGHT = 125

table = {}


def os_error(code, *paths):
    return OSError(code, os.strerror(code), *paths)


def make_status(mode, size=0, inode=0):
    seconds = 1_735_689_600
    times = [seconds] * 3 + [float(seconds)] * 3 + [seconds * 10**9] * 3
    return os.stat_result((mode, inode, 1, 1, 0, 0, size, *times, 4096, -(-size // 512)))


class Description:
    """An open file description, which several descriptors may share. By default, an operation fails as on a pipe."""

    references = 0
    is_blocking = True
    is_writable = False

    def __init__(self):
        self.waiters = []

    def is_readable(self):
        return False

    def read(self, size, position=None):
        raise os_error(errno.EBADF)

    def write(self, data, position=None):
        raise os_error(errno.EBADF)

    def seek(self, offset, whence):
        raise os_error(errno.ESPIPE)

    def truncate(self, size):
        raise os_error(errno.EINVAL)

    def sync(self):
        raise os_error(errno.EINVAL)

    def status(self):
        return make_status(stat.S_IFIFO | 0o600)

    def close(self):
        pass


class PipeReader(Description):
    def __init__(self):
        super().__init__()
        self.data = bytearray()
        self.is_at_end = False
        # For one end of a socket pair, the pipe that a write to the same descriptor goes to.
        self.outgoing = None

    def write(self, data, position=None):
        if self.outgoing is None:
            raise os_error(errno.EBADF)
        self.outgoing.write(data)

    def feed(self, data):
        self.data += data
        scheduler.wake_all(self.waiters)

    def is_readable(self):
        return bool(self.data) or self.is_at_end

    def read(self, size, position=None):
        while size and not self.is_readable():
            if not self.is_blocking:
                raise os_error(errno.EAGAIN)
            scheduler.wait(inf, self.waiters)
        data = bytes(self.data[:size])
        del self.data[:size]
        if data and self is stdin:
            scheduler.current.polls = 0
        return data


class PipeWriter(Description):
    is_writable = True

    def __init__(self, reader):
        super().__init__()
        self.reader = reader

    def write(self, data, position=None):
        if not self.reader.references:
            raise os_error(errno.EPIPE)
        self.reader.feed(data)

    def close(self):
        self.reader.is_at_end = True
        scheduler.wake_all(self.reader.waiters)


class Output(Description):
    is_writable = True

    def __init__(self, kind):
        super().__init__()
        self.kind = kind

    def write(self, data, position=None):
        if self.kind == channel.STDOUT:
            scheduler.last_send = scheduler.now
        channel.queue(self.kind, data)


class Null(Description):
    is_writable = True

    def read(self, size, position=None):
        return b""

    def write(self, data, position=None):
        pass


stdin = PipeReader()


def register(description, descriptor=None):
    if descriptor is None:
        descriptor = FIRST_DESCRIPTOR
        while descriptor in table:
            descriptor += 1
    description.references += 1
    if descriptor in table:
        close(descriptor)
    table[descriptor] = description
    return descriptor


def lookup(file):
    description = table.get(file if isinstance(file, int) else file.fileno())
    if description is None:
        raise os_error(errno.EBADF)
    return description


def close(descriptor):
    description = lookup(descriptor)
    del table[descriptor]
    description.references -= 1
    if not description.references:
        description.close()


def pipe(flags=0):
    reader = PipeReader()
    reader.is_blocking = not flags & os.O_NONBLOCK
    return register(reader), register(PipeWriter(reader))


def read(descriptor, size, position=None):
    description = lookup(descriptor)
    if not description.is_blocking and not description.is_readable():
        scheduler.poll(EMPTY_READ_WEIGHT if description is stdin else 1)
    return description.read(size, position)


def write(descriptor, data, position=None):
    data = bytes(memoryview(data))
    lookup(descriptor).write(data, position)
    return len(data)


def sync(descriptor):
    lookup(descriptor).sync()
    scheduler.preempt()


def control(descriptor, command, argument=0):
    description = lookup(descriptor)
    if command == fcntl.F_GETFL:
        return os.O_RDWR | (0 if description.is_blocking else os.O_NONBLOCK)
    if command == fcntl.F_SETFL:
        description.is_blocking = not argument & os.O_NONBLOCK
    elif command == getattr(fcntl, "F_FULLFSYNC", None):
        description.sync()
    elif command not in (fcntl.F_GETFD, fcntl.F_SETFD):
        channel.refuse(f"fcntl command {command}")
    return 0


class RawFile(io.RawIOBase):
    """`io.FileIO` on a simulated descriptor. The interpreter's own buffering and decoding run on top of it."""

    closefd = False

    def __init__(self, descriptor, name, mode, closefd=True):
        self._descriptor, self.name, self.mode, self.closefd = descriptor, name, mode, closefd

    def fileno(self):
        if self.closed:
            raise ValueError("I/O operation on closed file")
        return self._descriptor

    def readable(self):
        return "r" in self.mode or "+" in self.mode

    def writable(self):
        return "r" not in self.mode or "+" in self.mode

    def seekable(self):
        return type(lookup(self._descriptor)).seek is not Description.seek

    def readinto(self, buffer):
        try:
            data = read(self.fileno(), len(buffer))
        except BlockingIOError:
            return None
        buffer[: len(data)] = data
        return len(data)

    def write(self, data):
        # `memoryview` rejects an integer, which `bytes` would take for a length.
        data = (data if type(data) is memoryview else memoryview(data)).tobytes()
        lookup(self.fileno()).write(data)
        return len(data)

    def seek(self, offset, whence=os.SEEK_SET):
        return lookup(self.fileno()).seek(offset, whence)

    def tell(self):
        return lookup(self.fileno()).seek(0, os.SEEK_CUR)

    def truncate(self, size=None):
        size = self.tell() if size is None else size
        lookup(self).truncate(size)
        return size

    def close(self):
        if not self.closed:
            super().close()
            if self.closefd:
                close(self._descriptor)


class PipeBuffer(io.BufferedReader):
    """A reader holds the buffer's real lock while it waits, so a second reader must wait on a simulated one."""

    def __init__(self, *args):
        super().__init__(*args)
        self._lock = InternalLock()

    def _exclusive(method):
        def call(self, *args):
            self._lock.acquire()
            try:
                return method(self, *args)
            finally:
                self._lock.release()

        return call

    read = _exclusive(io.BufferedReader.read)
    read1 = _exclusive(io.BufferedReader.read1)
    readline = _exclusive(io.BufferedReader.readline)
    peek = _exclusive(io.BufferedReader.peek)


class TextOutput(io.TextIOWrapper):
    """Preempts only after a whole line: CPython does not switch threads between the writes of a buffered `print`."""

    def write(self, text):
        length = io.TextIOWrapper.write(self, text)
        if scheduler.thread_count > 1 and text[-1:] == "\n":
            scheduler.preempt()
        return length


def standard_output(descriptor, real):
    raw = RawFile(descriptor, real.name, "wb", closefd=False)
    buffer = raw if real.write_through else io.BufferedWriter(raw)
    stream = TextOutput(buffer, real.encoding, real.errors, "\n", real.line_buffering, real.write_through)
    stream.mode = "w"
    return stream


def install():
    for descriptor, description in enumerate((stdin, Output(channel.STDOUT), Output(channel.STDERR))):
        register(description, descriptor)
    buffer = PipeBuffer(RawFile(0, "<stdin>", "rb", closefd=False))
    sys.stdin = sys.__stdin__ = io.TextIOWrapper(buffer, sys.stdin.encoding, sys.stdin.errors, "\n")
    sys.stdin.mode = "r"
    sys.stdout = sys.__stdout__ = standard_output(1, sys.stdout)
    # `sys.__stderr__` stays real until the fork, for errors of the bootstrap itself.
    sys.stderr = standard_output(2, sys.stderr)
    patch_module(
        os,
        close=close,
        dup=lambda descriptor: register(lookup(descriptor)),
        dup2=lambda descriptor, target, inheritable=True: register(lookup(descriptor), target),
        fdatasync=sync,
        fstat=lambda descriptor: lookup(descriptor).status(),
        fsync=sync,
        ftruncate=lambda descriptor, size: lookup(descriptor).truncate(size),
        get_blocking=lambda descriptor: lookup(descriptor).is_blocking,
        isatty=lambda descriptor: False,
        lseek=lambda descriptor, offset, whence: lookup(descriptor).seek(offset, whence),
        pipe=pipe,
        pipe2=pipe,
        pread=read,
        pwrite=write,
        read=read,
        set_blocking=lambda descriptor, blocking: setattr(lookup(descriptor), "is_blocking", blocking),
        set_inheritable=lambda descriptor, inheritable: None,
        write=write,
        writev=lambda descriptor, buffers: write(descriptor, b"".join(buffers)),
    )
    # A node has its own disk and one process, so a file lock is always free.
    patch_module(fcntl, fcntl=control, flock=lambda *args: None, lockf=lambda *args: None)
