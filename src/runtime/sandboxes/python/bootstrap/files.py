"""`open` and the functions of `os` that take a path, on the simulated disk. The import system bypasses them."""

import builtins
import errno
import io
import os
import posix
import stat
import sys
import tokenize
from binascii import crc32
from functools import lru_cache
from itertools import count
from math import nan
from struct import Struct
from weakref import WeakValueDictionary

from . import channel, entropy, streams
from .patching import patch_module
from .streams import os_error

OPEN, CLOSE, READ, WRITE, SEEK, TRUNCATE, SYNC, STAT, RENAME, UNLINK, MAKE_DIRECTORY, REMOVE_DIRECTORY, LIST = range(13)
CALL = Struct("<Bidd")
# An additional flag of `open`, which saves the round trip of a seek to the end.
AT_END = 1 << 32
CREATION_FLAGS = {"r": 0, "w": os.O_CREAT | os.O_TRUNC, "x": os.O_CREAT | os.O_EXCL, "a": os.O_CREAT | os.O_APPEND}

directory = posix.getcwd()
# The files that the interpreter would flush at exit.
open_files = WeakValueDictionary()
serial_numbers = count()


def call(operation, handle=0, argument=0, position=None, data=b"", paths=()):
    """
    Calls a method of `FileSystem`, and returns two numbers and data. Without a handle, `data` has the paths, separated by
    NUL. A negative first number is an errno, and `paths` are the names for its error.
    """
    channel.send(channel.FILE_CALL, CALL.pack(operation, handle, argument, nan if position is None else position) + data)
    reply = channel.receive()
    if reply[0] < 0:
        names = [os.fspath(path) for path in paths]
        # The argument between the two file names is a Windows error code.
        raise os_error(-reply[0], *(names if len(names) < 2 else (names[0], None, names[1])))
    return reply


def encode(path):
    return path.encode("utf-8", "surrogateescape")


def change_entry(operation, path, dir_fd):
    call(operation, data=encode(resolve(path, dir_fd)), paths=[path])


def resolve(path, dir_fd=None):
    return normalize(directory if dir_fd is None else streams.lookup(dir_fd).path, os.fspath(path))


@lru_cache(256)
def normalize(base, path):
    path = os.fsdecode(path)
    if not path:
        raise os_error(errno.ENOENT, path)
    if "\0" in path:
        raise ValueError("embedded null byte")
    return "/" + os.path.normpath(os.path.join(base, path)).lstrip("/")


def to_status(reply, path):
    size, is_directory, _ = reply
    return streams.make_status(stat.S_IFDIR | 0o755 if is_directory else stat.S_IFREG | 0o644, size, crc32(encode(path)))


class DiskFile(streams.Description):
    is_writable = True

    def __init__(self, handle, path, offset):
        super().__init__()
        # Each layer of a new stream asks for the offset, so it is cached until a read or a write.
        self.handle, self.path, self.offset = handle, path, offset

    def is_readable(self):
        return True

    def read(self, size, position=None):
        self.offset = None
        return call(READ, self.handle, size, position)[2]

    def write(self, data, position=None):
        self.offset = None
        call(WRITE, self.handle, 0, position, data)

    def seek(self, offset, whence):
        if whence not in (0, 1, 2):
            raise os_error(errno.EINVAL)
        if offset or whence != os.SEEK_CUR or self.offset is None:
            self.offset = call(SEEK, self.handle, whence, offset)[0]
        return self.offset

    def truncate(self, size):
        call(TRUNCATE, self.handle, size)

    def sync(self):
        call(SYNC, self.handle)

    def status(self):
        return to_status(call(STAT, self.handle), self.path)

    def close(self):
        """Closing cannot fail, so it gets no reply."""
        channel.queue(channel.FILE_CALL, CALL.pack(CLOSE, self.handle, 0, 0))


class RandomDevice(streams.Description):
    def read(self, size, position=None):
        return entropy.source.randbytes(size)


def open_device(path):
    if path in ("/dev/stdin", "/dev/stdout", "/dev/stderr"):
        return streams.lookup(("/dev/stdin", "/dev/stdout", "/dev/stderr").index(path))
    if path in ("/dev/random", "/dev/urandom"):
        return RandomDevice()
    return streams.Null() if path == "/dev/null" else channel.refuse(path)


def open_descriptor(path, flags, mode=0o777, *, dir_fd=None):
    absolute = resolve(path, dir_fd)
    if absolute.startswith(("/dev/", "/proc/")) and not absolute.startswith("/dev/shm/"):
        return streams.register(open_device(absolute))
    if flags & os.O_DIRECTORY and not stat.S_ISDIR(status(path, dir_fd=dir_fd).st_mode):
        raise os_error(errno.ENOTDIR, os.fspath(path))
    handle, offset, _ = call(OPEN, 0, encode_flags(flags), None, encode(absolute), [path])
    return streams.register(DiskFile(handle, absolute, offset))


@lru_cache(None)
def encode_flags(flags):
    access = flags & os.O_ACCMODE
    masks = (os.O_APPEND, os.O_CREAT, os.O_EXCL, os.O_TRUNC, os.O_SYNC | os.O_DSYNC, AT_END)
    options = [access != os.O_WRONLY, access != os.O_RDONLY, *(flags & mask for mask in masks)]
    return sum(1 << bit for bit, is_set in enumerate(options) if is_set)


@lru_cache(None)
def parse_mode(mode):
    """Returns the kind of access, the flags of `open`, and the mode of the raw file."""
    kinds = [kind for kind in "rwxa" if kind in mode]
    if len(kinds) != 1 or set(mode) - set("rwxabt+"):
        raise ValueError(f"invalid mode: {mode!r}")
    kind = kinds[0]
    access = os.O_RDWR if "+" in mode else os.O_RDONLY if kind == "r" else os.O_WRONLY
    return kind, access | CREATION_FLAGS[kind], kind + "b" + "+" * ("+" in mode)


def open_raw(file, mode="r", closefd=True, opener=None):
    kind, flags, raw_mode = parse_mode(mode)
    if isinstance(file, int):
        descriptor = file
        streams.lookup(descriptor)
    else:
        file = os.fspath(file)
        descriptor = opener(file, flags) if opener else open_descriptor(file, flags | AT_END if kind == "a" else flags)
    raw = streams.RawFile(descriptor, file, raw_mode, closefd)
    if kind == "r" and stat.S_ISDIR(streams.lookup(descriptor).status().st_mode):
        raw.close()
        raise os_error(errno.EISDIR, file)
    if kind == "a" and (opener or isinstance(file, int)) and raw.seekable():
        raw.seek(0, os.SEEK_END)
    return raw


def open_file(file, mode="r", buffering=-1, encoding=None, errors=None, newline=None, closefd=True, opener=None):
    if buffering == 0 and "b" not in mode:
        raise ValueError("can't have unbuffered text I/O")
    if encoding is not None and "b" in mode:
        raise ValueError("binary mode doesn't take an encoding argument")
    stream = raw = open_raw(file, mode, closefd, opener)
    if buffering != 0:
        reader = io.BufferedReader if raw.seekable() else streams.PipeBuffer
        buffer_type = io.BufferedRandom if "+" in mode else reader if "r" in mode else io.BufferedWriter
        stream = buffer_type(raw, buffering if buffering > 1 else io.DEFAULT_BUFFER_SIZE)
    if "b" not in mode:
        stream = io.TextIOWrapper(stream, encoding, errors, newline, buffering == 1)
        stream.mode = mode
    if raw.writable():
        open_files[next(serial_numbers)] = stream
    return stream


class FileIO(streams.RawFile):
    def __init__(self, file, mode="r", closefd=True, opener=None):
        raw = open_raw(file, mode, closefd, opener)
        raw.closefd = False
        super().__init__(raw.fileno(), raw.name, raw.mode, closefd)


def status(path, *, dir_fd=None, follow_symlinks=True):
    if isinstance(path, int):
        return streams.lookup(path).status()
    # Tracebacks show the sources that were imported, and those are real files.
    if sys._getframe(1).f_globals.get("__name__") == "linecache":
        return posix.stat(path)
    absolute = resolve(path, dir_fd)
    return to_status(call(STAT, data=encode(absolute), paths=[path]), absolute)


def list_directory(path="."):
    absolute = streams.lookup(path).path if isinstance(path, int) else resolve("." if path is None else path)
    listing = call(LIST, data=encode(absolute), paths=[absolute if isinstance(path, int) else path or "."])[2]
    names = listing.decode().split("\0") if listing else []
    return [os.fsencode(name) for name in names] if isinstance(path, bytes) else names


class DirectoryEntry:
    def __init__(self, parent, name):
        self.name, self.path = name, os.path.join(parent, name)

    def __fspath__(self):
        return self.path

    def stat(self, *, follow_symlinks=True):
        return status(self.path)

    def is_dir(self, *, follow_symlinks=True):
        return os.path.isdir(self.path)

    def is_file(self, *, follow_symlinks=True):
        return os.path.isfile(self.path)

    def is_symlink(self):
        return False

    is_junction = is_symlink


class DirectoryScan:
    def __init__(self, path="."):
        parent = streams.lookup(path).path if isinstance(path, int) else path
        self._entries = iter([DirectoryEntry(parent, name) for name in list_directory(path)])

    def __iter__(self):
        return self

    def __next__(self):
        return next(self._entries)

    __enter__ = __iter__

    def close(self, *exception):
        self._entries = iter(())

    __exit__ = close


def rename(src, dst, *, src_dir_fd=None, dst_dir_fd=None):
    call(RENAME, data=encode(resolve(src, src_dir_fd) + "\0" + resolve(dst, dst_dir_fd)), paths=[src, dst])


def unlink(path, *, dir_fd=None):
    change_entry(UNLINK, path, dir_fd)


def truncate(path, length):
    with open_raw(path, "r+", closefd=not isinstance(path, int)) as file:
        file.truncate(length)


def change_directory(path):
    global directory
    if not stat.S_ISDIR(status(path).st_mode):
        raise os_error(errno.ENOTDIR, path)
    directory = streams.lookup(path).path if isinstance(path, int) else resolve(path)


def read_link(path, *, dir_fd=None):
    status(path, dir_fd=dir_fd)
    raise os_error(errno.EINVAL, os.fspath(path))


def ignore_metadata(path, *args, dir_fd=None, **kwargs):
    """The disk has no permissions or timestamps."""
    status(path, dir_fd=dir_fd)


def install():
    # `tempfile` then creates and unlinks a named file.
    vars(os).pop("O_TMPFILE", None)
    # `shutil` then copies with `read` and `write`.
    for name in ("sendfile", "copy_file_range", "listxattr"):
        vars(os).pop(name, None)
    vars(posix).pop("_fcopyfile", None)
    # These copy functions of `os` when they are imported.
    for name in list(sys.modules):
        if name.partition(".")[0] in ("pathlib", "shutil", "glob"):
            del sys.modules[name]
    tokenize._builtin_open = builtins.open
    patch_module(builtins, open=open_file)
    io.open, io.FileIO = builtins.open, FileIO
    patch_module(
        os,
        access=lambda path, mode, **kwargs: os.path.exists(path),
        chdir=change_directory,
        chmod=ignore_metadata,
        fchmod=ignore_metadata,
        getcwd=lambda: directory,
        listdir=list_directory,
        lstat=status,
        mkdir=lambda path, mode=0o777, *, dir_fd=None: change_entry(MAKE_DIRECTORY, path, dir_fd),
        open=open_descriptor,
        readlink=read_link,
        remove=unlink,
        rename=rename,
        replace=rename,
        rmdir=lambda path, *, dir_fd=None: change_entry(REMOVE_DIRECTORY, path, dir_fd),
        scandir=DirectoryScan,
        stat=status,
        truncate=truncate,
        unlink=unlink,
        utime=ignore_metadata,
    )
