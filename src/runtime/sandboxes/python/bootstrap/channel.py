"""
The connection of one process to the simulator. `channel.ts` is the other end.

A frame is a kind (1 byte), the length of its payload (4 bytes) and the payload. Output is queued, and written together
with the next frame that needs a reply, so that a step without file operations is a single round trip.
"""

from posix import _exit, read, write
from struct import Struct

STDOUT, STDERR, WAIT, FILE_CALL, EXITED, HUNG, ASSUMED, REFUSED = range(1, 9)
HEADER = Struct("<BI")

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
    queue(kind, payload)
    data = b"".join(queued)
    queued.clear()
    try:
        while data:
            data = data[write(responses, data) :]
    except OSError:
        _exit(0)


def receive():
    """Returns the payload of the next frame. End of file means that the simulator has stopped this process."""
    data = b""
    while len(data) < HEADER.size or len(data) < HEADER.size + HEADER.unpack_from(data)[1]:
        chunk = read(requests, 65536)
        if not chunk:
            _exit(0)
        data += chunk
    return data[HEADER.size :]


def finish(kind, reason):
    send(kind, reason.encode(errors="replace"))
    _exit(0)


def refuse(feature):
    """Ends the simulation. Unlike an exception, this cannot be caught by the program."""
    finish(REFUSED, f"it uses {feature}, which is not simulated")


def refusing(feature):
    return lambda *args, **kwargs: refuse(feature)
