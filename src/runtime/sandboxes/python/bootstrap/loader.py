"""The entry point, passed to `python -c`. Reads the settings and the other bootstrap modules from standard input."""

import sys

# `-c` puts the working directory first, where a user's file could shadow a module that the bootstrap needs.
if sys.path and sys.path[0] == "":
    del sys.path[0]
STARTUP_MODULES = frozenset(sys.modules)

import json
from importlib.machinery import ModuleSpec

SETTINGS = json.loads(sys.stdin.buffer.readline())


class BootstrapImporter:
    """Imports the package `_quorate` from memory, with file names that are the same in every run."""

    def find_spec(self, name, path=None, target=None):
        if name.partition(".")[0] != "_quorate":
            return None
        return ModuleSpec(name, self, is_package=name == "_quorate")

    def create_module(self, spec):
        return None

    def exec_module(self, module):
        name = module.__name__.partition(".")[2]
        if name:
            exec(compile(SETTINGS["modules"][name], f"<quorate/{name}.py>", "exec"), vars(module))


sys.meta_path.append(BootstrapImporter())

from _quorate import fork_server

fork_server.main(SETTINGS, STARTUP_MODULES)
