"""Reads a JSON list of paths, and prints the `ModuleReferences` (changes/syntax/syntax.ts) of each file, or null."""
import ast
import json
import re
import sys

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
DOTTED_NAME = re.compile(r"[\w.:]+")


class Reader:
    def __init__(self, tree):
        self.functions, self.mentions = [], []
        self.startup_callees = set(callees_of(tree))

    def visit(self, node, site):
        if isinstance(node, FUNCTIONS):
            return self.function(node, site)
        if node in self.startup_callees:
            return self.mention(node.id, {"isStartupCall": True})
        if isinstance(node, (ast.Assign, ast.AnnAssign, ast.AugAssign)):
            target = node.targets[0] if isinstance(node, ast.Assign) else node.target
            return node.value and self.visit(node.value, site_of(site.get("owner"), method=site.get("method"), alias=name_of(target)))
        if isinstance(node, ast.alias):
            return node.asname and self.mention(node.name, site_of(None, alias=node.asname))
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and DOTTED_NAME.fullmatch(node.value):
            return self.mention(re.split("[.:]", node.value)[-1], site)
        # An override calls the method of its base class only if something else calls the override.
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Call) and name_of(node.value.func) == "super":
            return None
        self.mention(name_of(node), site)
        if route_of(node):
            site = site_of(site.get("owner"), route=route_of(node))
        for child in ast.iter_child_nodes(node):
            self.visit(child, site)

    def function(self, node, site):
        routes = [route for route in map(route_of, node.decorator_list) if route]
        first = min(each.lineno for each in [node, *node.decorator_list])
        sites = [site_of(site.get("owner"), route=route) for route in routes]
        inner = site_of(len(self.functions))
        self.functions.append({"name": node.name, "from": first, "to": node.end_lineno, "sites": sites})
        for child in [*node.decorator_list, node.args, *node.body]:
            self.visit(child, site_of(inner["owner"], method=method_of(child, node.args)))

    def mention(self, name, site):
        if name:
            self.mentions.append({**site, "name": name})


def site_of(owner, **fields):
    return {key: value for key, value in {"owner": owner, **fields}.items() if value is not None}


def name_of(node):
    return node.id if isinstance(node, ast.Name) else node.attr if isinstance(node, ast.Attribute) else None


def callees_of(node):
    """Returns the names that a statement calls, as in `if __name__ == "__main__": sys.exit(main())`."""
    own = [node.func] if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) else []
    children = ast.iter_child_nodes(node) if isinstance(node, (ast.Module, ast.If, ast.Expr, ast.Call)) else []
    return own + [callee for child in children for callee in callees_of(child)]


def route_of(node):
    first = node.args[0] if isinstance(node, ast.Call) and node.args else None
    is_path = isinstance(first, ast.Constant) and isinstance(first.value, str) and "/" in first.value
    is_route = is_path and not re.search(r"\s|://|\.\w+$", first.value)
    return {"path": first.value, "registrar": name_of(node.func) or ""} if is_route else None


def method_of(node, arguments):
    """Returns the method in a statement such as `if request.method == "GET":`, if the request is a parameter."""
    test = node.test if isinstance(node, ast.If) and not node.orelse else None
    if not (isinstance(test, ast.Compare) and isinstance(test.ops[0], ast.Eq) and isinstance(test.left, ast.Attribute)):
        return None
    is_request = test.left.attr == "method" and name_of(test.left.value) in {each.arg for each in arguments.args} - {"self"}
    method = getattr(test.comparators[0], "value", None)
    return method if is_request and method in ("GET", "PUT", "POST", "PATCH", "DELETE") else None


def read(path):
    try:
        with open(path, "rb") as file:
            tree = ast.parse(file.read())
        reader = Reader(tree)
        reader.visit(tree, {})
        return {"functions": reader.functions, "mentions": reader.mentions}
    except (OSError, SyntaxError, ValueError, RecursionError):
        return None


print(json.dumps([read(path) for path in json.load(sys.stdin)]))
