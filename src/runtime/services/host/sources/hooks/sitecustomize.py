"""Logs the application's frames of each call of a driver, in the format of source-tracer.ts."""
import functools
import gc
import itertools
import json
import os
import re
import sys

LOG = os.environ.get("SOURCE_TRACE_LOG")
LIBRARY = re.compile(
    r"(psycopg\w*|asyncpg|redis|sqlalchemy|sqlmodel|flask_sqlalchemy|peewee|playhouse|tortoise|databases|django_redis"
    r"|django\.(db|utils|shortcuts|core\.cache|core\.paginator)"
    r"|requests|urllib3|httpx|stripe|gevent|sentry_sdk|opentelemetry|ddtrace|wrapt|sitecustomize)(\.|$)"
)
STANDARD_LIBRARY = re.compile(r"<|%s/(?!(site|dist)-packages/)" % re.escape(os.path.dirname(os.__file__)))
LOGGED_FRAMES_MAX = 8
CO_COROUTINE = 0x80
CO_RESUMABLE = 0x20 | CO_COROUTINE | 0x200

is_tracing = LOG is not None


def text(value):
    return value.decode(errors="replace") if isinstance(value, bytes) else str(value)


def sql(owner, query, *_, **__):
    return [query.as_string(owner) if hasattr(query, "as_string") else text(query)]


def commands(_, pipeline):
    if iter(pipeline) is pipeline:
        return []  # Reading an iterator would take the commands away from the driver.
    return [text(name).split() + [text(word)[:300] for word in args[:3]] for name, *args in pipeline]


def request(_, method, path, *__, **___):
    return [method + " " + text(path).split("?")[0]]


def end_transaction(command):
    """A driver sends nothing outside a transaction."""
    return lambda connection: [command] if connection.info.transaction_status else []


CURSOR = {"execute": sql, "executemany": sql}
CONNECTION = {name: end_transaction(name) for name in ("commit", "rollback")}
FETCHES = ("execute", "executemany", "fetch", "fetchrow", "fetchval")
REDIS = {"send_command": lambda self, *words, **_: commands(self, [words]), "pack_commands": commands}
HTTPX = {"_send_single_request": lambda self, sent: request(self, sent.method, sent.url.raw_path)}
# By module, class and method: the function that lists the statements of a call.
DRIVERS = {
    "psycopg2.extensions": {"cursor": CURSOR, "connection": CONNECTION},
    "sqlite3": {"Cursor": CURSOR, "Connection": CURSOR},
    "psycopg": {"Cursor": CURSOR, "AsyncCursor": CURSOR, "Connection": CONNECTION, "AsyncConnection": CONNECTION},
    "asyncpg.connection": {"Connection": dict.fromkeys(FETCHES, sql)},
    "asyncpg.prepared_stmt": {"PreparedStatement": dict.fromkeys(FETCHES, lambda self, *_, **__: [self.get_query()])},
    "redis.connection": {"Connection": REDIS},
    "redis.asyncio.connection": {"Connection": REDIS},
    "http.client": {"HTTPConnection": {"putrequest": request}},
    "httpx": {"Client": HTTPX, "AsyncClient": HTTPX},
}


class DriverFinder:
    """Wraps the methods of a driver once its module has run."""

    def __init__(self):
        self.searching = set()

    def find_spec(self, name, path=None, target=None):
        if name not in DRIVERS or name in self.searching:
            return None
        from importlib.machinery import SourceFileLoader
        from importlib.util import find_spec

        self.searching.add(name)
        try:
            spec = find_spec(name)
        finally:
            self.searching.discard(name)
        if spec and isinstance(spec.loader, SourceFileLoader):
            spec.loader.exec_module = functools.partial(run_and_wrap, spec.loader.exec_module)
        return spec


def run_and_wrap(exec_module, module):
    exec_module(module)
    for class_name, methods in DRIVERS[module.__name__].items():
        owner = getattr(module, class_name, None)
        for name, describe in methods.items():
            if not hasattr(owner, name):
                continue
            wrapper = observe(getattr(owner, name), describe)
            try:
                setattr(owner, name, wrapper)
            except TypeError:
                replace_in_c_type(owner, name, wrapper)


def replace_in_c_type(owner, name, wrapper):
    """The types of psycopg2 are immutable, and subclasses would conflict with the application's factories."""
    try:
        from ctypes import py_object, pythonapi
    except ImportError:
        return
    gc.get_referents(owner.__dict__)[0][name] = wrapper
    pythonapi.PyType_Modified(py_object(owner))


def observe(method, describe):
    @functools.wraps(method)
    def wrapper(*args, **kwargs):
        global is_tracing
        # The processes of a confirmation go on to run other schedules, for which quorate removes the log.
        is_tracing = is_tracing and os.path.exists(LOG)
        if is_tracing:
            log_call(describe, args, kwargs)
        return method(*args, **kwargs)

    return wrapper


def log_call(describe, args, kwargs):
    try:
        own = list(itertools.islice(own_frames(), LOGGED_FRAMES_MAX))
        lines = [json.dumps({"call": call, "frames": own}) + "\n" for call in describe(*args, **kwargs)]
        # Forking servers close inherited descriptors, so the file does not stay open.
        with open(LOG, "ab", buffering=0) as log:
            log.write("".join(lines).encode())
    except Exception:
        pass  # An unknown version of a driver costs a location, and must not affect the application.


def own_frames():
    is_in_task = False
    for frame in frames():
        code, module = frame.f_code, frame.f_globals.get("__name__", "")
        # The frames below an event loop or an executor did not cause the call.
        if module.startswith("asgiref.") or (is_in_task and not code.co_flags & CO_RESUMABLE):
            break
        is_in_task = is_in_task or code.co_flags & CO_COROUTINE
        if not LIBRARY.match(module) and not STANDARD_LIBRARY.match(code.co_filename):
            yield {"file": os.path.abspath(code.co_filename), "line": frame.f_lineno}


def frames():
    """SQLAlchemy's asyncio layer calls the driver in a greenlet, whose parent has the application's frames."""
    frame = sys._getframe()
    while frame:
        yield frame
        frame = frame.f_back
    parent = "greenlet" in sys.modules and sys.modules["greenlet"].getcurrent().parent
    frame = parent and parent.gr_frame
    while frame:
        yield frame
        frame = frame.f_back


def load_shadowed_module():
    sys.path.remove(os.path.dirname(__file__))
    own = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError as error:
        if error.name != __name__:
            raise
    finally:
        sys.modules.setdefault(__name__, own)


if LOG:
    sys.meta_path.insert(0, DriverFinder())
if "FUNCTION_TRACE_LOG" in os.environ and sys.version_info >= (3, 8):
    __import__("quorate_function_hook")
load_shadowed_module()
