"""
The connection of one process to the simulator. `channel.ts` is the other end.

A frame is a kind (1 byte), the length of its payload (4 bytes) and the payload. Output is queued, and written together
with the next frame that needs a reply, so that a step without file operations is a single round trip.
The simulator sends requests instead: their total size (4 bytes), two numbers and data.
"""

from posix import _exit, read, write
from struct import Struct

STDOUT, STDERR, WAIT, FILE_CALL, EXITED, HUNG, ASSUMED, REFUSED = range(1, 9)
HEADER = Struct("<BI")
REQUEST = Struct("<Idd")
REQUEST_BYTES = REQUEST.size

requests = responses = None
queued = []


class NotConnected(Exception):
    """A module that the fork server preloads needs the simulator. Each process then imports that module itself."""


def connect(request_descriptor, response_descriptor):
    global requests, responses
    requests, responses = request_descriptor, response_descriptor
    queued.clear()


def queue(kind, payload):
    queued.append(HEADER.pack(kind, len(payload)) + payload)


def send(kind, payload):
    if responses is None:
        raise NotConnected()
    data = HEADER.pack(kind, len(payload)) + payload
    if queued:
        data = b"".join(queued) + data
        queued.clear()
    try:
        while data:
            data = data[write(responses, data) :]
    except OSError:
        _exit(0)


def receive():
    """Returns the two numbers and the data of the next request. End of file means that this process was stopped."""
    # The interpreter's fast allocator serves a buffer of this size. A pipe never splits the header of a request.
    data = read(requests, 448) or _exit(0)
    size, first, second = REQUEST.unpack_from(data)
    while len(data) < size:
        data += read(requests, size - len(data)) or _exit(0)
    return int(first), int(second), data[REQUEST_BYTES:]


def finish(kind, reason):
    send(kind, reason.encode(errors="replace"))
    _exit(0)


def refuse(feature):
    """Ends the simulation. Unlike an exception, this cannot be caught by the program."""
    finish(REFUSED, f"it uses {feature}, which is not simulated")


def refusing(feature):
    return lambda *args, **kwargs: refuse(feature)
