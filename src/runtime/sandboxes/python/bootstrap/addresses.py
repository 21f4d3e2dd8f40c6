"""Makes the default hash of objects, and with it the order of sets, independent of memory addresses."""

from _weakref import ref
from itertools import count

from .patching import after_import, patch_native_type

address_hash = object.__hash__
serial_numbers = count(1)
hashes = {}


def serial_hash(self):
    address = address_hash(self)
    entry = hashes.get(address)
    if entry is None:
        try:
            reference = ref(self, lambda _: hashes.pop(address, None))
        except TypeError:
            return address
        # The multiplier scatters the numbers, so that a set is not simply in insertion order.
        entry = hashes[address] = (next(serial_numbers) * 0x9E3779B1 >> 8, reference)
    return entry[0]


def install():
    # Only classes that are defined from now on inherit the new method. Native types keep their hash function.
    patch_native_type(object, __hash__=serial_hash)
    after_import("asyncio", patch_asyncio)


def patch_asyncio(asyncio):
    """Tasks and futures are native types, and `asyncio.wait` returns them in sets."""
    asyncio.tasks.Task = type("Task", (asyncio.Task,), {})
    future_type = type("Future", (asyncio.Future,), {})
    asyncio.BaseEventLoop.create_future = lambda loop: future_type(loop=loop)
