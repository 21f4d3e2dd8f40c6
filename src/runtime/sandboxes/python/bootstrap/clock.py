"""`time` and `datetime` on virtual time."""

import datetime
import time

from . import scheduler
from .patching import as_builtin, patch_native_type

# `VIRTUAL_EPOCH_MS` in microseconds.
EPOCH = 1_735_689_600_000_000
# Programs assume that the monotonic clock is far from 0, as in `last_heartbeat = 0`.
UPTIME = 100_000_000_000
YIELD_WEIGHT = 25


def read_wall_clock():
    return scheduler.read_clock() + scheduler.wall_offset


def wall_seconds():
    return (EPOCH + read_wall_clock()) / 1e6


def sleep(seconds):
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if seconds == 0:
        scheduler.poll(YIELD_WEIGHT)
        scheduler.yield_now()
    else:
        scheduler.sleep(seconds)


def define_clock(name, origin, read=scheduler.read_clock):
    setattr(time, name, as_builtin(lambda: (origin + read()) / 1e6))
    setattr(time, name + "_ns", as_builtin(lambda: (origin + read()) * 1000))


def install():
    define_clock("time", EPOCH, read_wall_clock)
    for name in ("monotonic", "perf_counter"):
        define_clock(name, UPTIME)
    for name in ("process_time", "thread_time"):
        define_clock(name, 0)
    time.clock_gettime = lambda clock: time.time() if clock == time.CLOCK_REALTIME else time.monotonic()
    time.clock_gettime_ns = lambda clock: time.time_ns() if clock == time.CLOCK_REALTIME else time.monotonic_ns()
    time.sleep = as_builtin(sleep)

    def default_to_now(convert):
        return as_builtin(lambda seconds=None: convert(wall_seconds() if seconds is None else seconds))

    time.gmtime, time.localtime, time.ctime = map(default_to_now, (time.gmtime, time.localtime, time.ctime))
    asctime, strftime = time.asctime, time.strftime
    time.asctime = lambda moment=None: asctime(moment or time.localtime())
    time.strftime = lambda pattern, moment=None: strftime(pattern, moment or time.localtime())

    patch_native_type(datetime.date, today=classmethod(lambda cls: cls.fromtimestamp(wall_seconds())))
    patch_native_type(
        datetime.datetime,
        now=classmethod(lambda cls, tz=None: cls.fromtimestamp(wall_seconds(), tz)),
        utcnow=classmethod(lambda cls: cls.now(datetime.timezone.utc).replace(tzinfo=None)),
    )
