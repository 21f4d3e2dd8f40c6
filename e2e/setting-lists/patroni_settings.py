"""Prints the settings in Patroni's schema, those that its code reads from the DCS, and the defaults in its source."""

import inspect
import re

from patroni.config import Config  # The validator has an import cycle unless this comes first.
from patroni import global_config, validator, version
from patroni.watchdog import base

SECONDS = re.compile(r"ttl$|loop_wait|timeout$|backoff$")


def names(node, path):
    if not isinstance(node, dict) or not node:
        yield path
        return
    for key, child in node.items():
        if isinstance(child, validator.Case):
            yield from names(child._schema, path)
        else:
            name = getattr(key, "name", key)
            yield from names(child, f"{path}.{name}" if path else name)


def defaults(node, path=""):
    for name, value in node.items():
        if hasattr(value, "items"):
            yield from defaults(value, f"{path}{name}.")
        else:
            yield path + name, value


def dynamic_defaults():
    source = inspect.getsource(type(global_config))
    yield from ((name, False) for name in re.findall(r"check_mode\('(\w+)'\)", source))
    for name, value in re.findall(r"get(?:_int)?\('(\w+)'(?:, (-?\d+))?", source):
        yield name, value
    for body in source.split("def "):
        if default := re.search(r"default = (\d+)", body):
            yield from ((name, default[1]) for name in re.findall(r"get(?:_int)?\('(\w+)'", body))
    for name, value in re.findall(r"get\('(\w+)', '?([\w-]+)", inspect.getsource(base.WatchdogConfig)):
        yield f"watchdog.{name}", value


settings = {name.removeprefix("bootstrap.dcs."): "" for name in names(validator.schema.validator, "")}
settings.update(dynamic_defaults())
settings.update(defaults(Config.get_default_config()))
print(version.__version__)
for name, value in settings.items():
    text = str(value).lower() if isinstance(value, bool) else str(value)
    print(f"{name}\t{text}{'s' if text.isdigit() and SECONDS.search(name) else ''}")
