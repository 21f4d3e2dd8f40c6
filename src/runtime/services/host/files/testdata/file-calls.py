"""Usage: file-calls.py SEED COUNT. Makes random file calls in the current folder, and prints their results and the final tree."""
import errno, mmap, os, random, shutil, stat, sys

random.seed(int(sys.argv[1]))
ROOT = os.getcwd()


def name():
    return "/".join(random.choices("abcd", k=random.choice([1, 1, 2, 2, 3])))


def write(path, mode):
    with open(path, mode) as file:
        file.write(str(random.randrange(1000)))


def write_mapped(path):
    with open(path, "r+b") as file:
        if file.read():
            mmap.mmap(file.fileno(), 0)[0] = random.randrange(65, 90)


def enter(path):
    os.chdir(path)
    result = os.path.relpath(os.getcwd(), ROOT), sorted(os.listdir()), os.path.exists("a")
    os.chdir(ROOT)
    return result


def describe(path):
    mode = os.lstat(path).st_mode
    if stat.S_ISDIR(mode):
        return {each: describe(f"{path}/{each}") for each in sorted(os.listdir(path))}
    return os.readlink(path) if stat.S_ISLNK(mode) else (oct(mode), open(path).read())


CALLS = {
    "write": lambda a, b: write(a, random.choice(["w", "a", "x", "r+"])),
    "mmap": lambda a, b: write_mapped(a),
    "read": lambda a, b: open(a).read(),
    "size": lambda a, b: os.path.isfile(a) and os.stat(a).st_size,
    "truncate": lambda a, b: os.truncate(a, 2),
    "chmod": lambda a, b: os.path.isfile(a) and os.chmod(a, 0o700),
    "fchmod": lambda a, b: os.path.isfile(a) and os.fchmod(os.open(a, os.O_RDONLY), 0o640),
    "utime": lambda a, b: os.path.isfile(a) and (os.utime(a, (5, 5)) or os.stat(a).st_mtime),
    "mkdir": lambda a, b: os.mkdir(a),
    "makedirs": lambda a, b: os.makedirs(a),
    "rmdir": lambda a, b: os.rmdir(a),
    "unlink": lambda a, b: os.unlink(a),
    "rmtree": lambda a, b: shutil.rmtree(a),
    "chdir": lambda a, b: enter(a),
    "rename": os.rename,
    "link": os.link,
    "symlink": os.symlink,
    "copy": shutil.copy2,
}
for _ in range(int(sys.argv[2])):
    call, a, b = random.choice(list(CALLS)), name(), name()
    try:
        result = CALLS[call](a, b)
    except OSError as error:
        # With two paths, several errors may apply.
        result = "error" if call in ("rename", "link") else errno.errorcode.get(error.errno)
        # Below a replaced or deleted file, the view may report either error for a missing path.
        result = "ENOENT" if result == "ENOTDIR" else result
    print(call, a, b, result)
print(describe("."))
