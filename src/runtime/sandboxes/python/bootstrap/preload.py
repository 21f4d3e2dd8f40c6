"""
Makes starts cheap: before the first fork, compiles the program's modules and imports the library modules that they use.
None of the program's code runs here, and the result depends only on the sources, so all forks start in the same state.
"""

import ast
import posix
import sys
import warnings
from importlib.machinery import PathFinder, SourceFileLoader

from . import coverage
from .patching import is_standard

FILES_MAX = 300
# Importing these has visible effects.
NEVER_PRELOADED = ("__main__", "__hello__", "antigravity", "idlelib", "this")
# Modules that the key imports only on first use.
LAZY_IMPORTS = {
    "argparse": ["_colorize", "locale", "shutil"],
    "asyncio": ["concurrent.futures.thread"],
    "concurrent": ["concurrent.futures.thread"],
    "pydantic": ["pydantic._internal._model_construction", "pydantic.fields", "pydantic.plugin._loader"],
}
# Common packages that are slow to import, and whose import draws no random numbers and starts no threads.
PRELOADED_PACKAGES = ("attr", "attrs", "msgspec", "orjson", "pydantic", "sortedcontainers", "typing_extensions")

compiled = {}
load_code = SourceFileLoader.get_code


def preload(settings, startup_modules):
    program_path = sys.path[:]
    scan = Scan()
    if "script" in settings:
        scan.add_file(settings["script"], "")
    else:
        scan.add_module(settings["module"] + ".__main__")
    if scan.has_dynamic_import:
        scan.add_directory(sys.path[0])
    coverage.allocate()
    SourceFileLoader.get_code = lambda loader, name: compiled.get(loader.path) or load_code(loader, name)

    sys.path[:] = [entry for entry in program_path if is_standard(entry + "/") or entry.endswith("-packages")]
    for name in scan.library_modules:
        try:
            # Unlike `import_module`, this also triggers the lazy import of an attribute.
            parent, _, attribute = name.rpartition(".")
            __import__(parent or name, fromlist=[attribute])
        except Exception:
            # The import fails again when the program reaches it.
            pass
    sys.path[:] = program_path
    # A file of the program takes precedence over a standard module that a real process would not have loaded yet.
    for name in list(sys.modules):
        if name not in startup_modules and is_shadowed(name.partition(".")[0]):
            del sys.modules[name]


def is_shadowed(name):
    spec = None if name in sys.builtin_module_names else PathFinder.find_spec(name, sys.path[:1])
    return spec is not None and spec.has_location and not is_standard(spec.origin)


def is_preloadable(package, origin):
    return is_standard(origin) or (package in PRELOADED_PACKAGES and "-packages/" in origin)


class Scan:
    def __init__(self):
        self.seen = set()
        self.library_modules = []
        self.has_dynamic_import = False

    def add_module(self, name):
        parts = name.split(".")
        if name in self.seen or parts[0] in NEVER_PRELOADED:
            return
        self.seen.add(name)
        search_path = sys.path
        for length, part in enumerate(parts, 1):
            spec = PathFinder.find_spec(part, search_path)
            if parts[0] in sys.builtin_module_names or is_preloadable(parts[0], spec and spec.origin or ""):
                self.library_modules += [name, *LAZY_IMPORTS.get(parts[0], [])]
                return
            if spec is None:
                return
            # A namespace package computes its path from its imported parent, unless the stored list is read directly.
            search_path = getattr(spec.submodule_search_locations, "_path", spec.submodule_search_locations) or []
            if isinstance(spec.loader, SourceFileLoader):
                self.add_file(spec.origin, ".".join(parts[: length if search_path else length - 1]))

    def add_file(self, path, package):
        if path in compiled or len(compiled) >= FILES_MAX:
            return
        try:
            with warnings.catch_warnings():
                warnings.simplefilter("ignore")
                tree = ast.parse(SourceFileLoader("", path).get_data(path), path)
                nodes = list(ast.walk(tree))
                if "-packages/" not in path:
                    coverage.instrument(tree, path)
                compiled[path] = compile(tree, path, "exec", dont_inherit=True)
        except (OSError, SyntaxError, ValueError, RecursionError):
            return
        for node in nodes:
            if isinstance(node, ast.Import):
                for alias in node.names:
                    self.add_module(alias.name)
            elif isinstance(node, ast.ImportFrom):
                parents = package.split(".")[: package.count(".") + 2 - node.level] if node.level else []
                for alias in node.names:
                    self.add_module(".".join(filter(None, [*parents, node.module, alias.name])))
            elif isinstance(node, ast.Attribute) and "-packages/" not in path:
                is_sys_path = node.attr == "path" and getattr(node.value, "id", None) == "sys"
                self.has_dynamic_import |= is_sys_path or node.attr == "import_module"

    def add_directory(self, path, depth=3):
        """The program computes what it imports, so any nearby file may be one of its modules."""
        try:
            entries = sorted(posix.scandir(path), key=lambda entry: entry.name)
        except OSError:
            return
        if any(entry.name == "pyvenv.cfg" for entry in entries):
            return
        for entry in entries:
            if entry.name.endswith(".py"):
                self.add_file(entry.path, "")
            elif depth and entry.name.isidentifier() and entry.name != "node_modules" and entry.is_dir():
                self.add_directory(entry.path, depth - 1)
