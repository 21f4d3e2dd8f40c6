/* Replaces the paths of the database and its journals in calls of the C library. */
static void install_shims(void);

THREAD_LOCAL int is_in_vfs;

/* Returns the suffix, such as "-wal" or "", if the path belongs to the database. Its folder need not exist. */
static const char *database_suffix(const char *path) {
  if (!path || !database_path) return NULL;
  const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path, *wanted = strrchr(database_path, '/') + 1;
  if (strncmp(name, wanted, strlen(wanted))) return NULL;
  const char *suffix = name + strlen(wanted);
  if (*suffix && strcmp(suffix, "-journal") && strcmp(suffix, "-wal") && strcmp(suffix, "-shm")) return NULL;
  char folder[PATH_MAX], resolved[PATH_MAX] = "";
  snprintf(folder, sizeof folder, "%.*s.", (int)(name - path), path);
  size_t length = wanted - 1 - database_path;
  /* If only the last folder is missing, realpath fails but leaves its absolute path. */
  if (!realpath(folder, resolved) && strncmp(path, database_path, strlen(database_path)) == 0) return suffix;
  return strlen(resolved) == length && strncmp(resolved, database_path, length) == 0 ? suffix : NULL;
}

/* SQLite examines a path before it opens it, so the shim is installed in time. */
static const char *redirect(int folder, const char *path, int flags, char *buffer) {
  const char *suffix = folder == AT_FDCWD || (path && *path == '/') ? database_suffix(path) : NULL;
  /* Isolation refuses and reports an actor that writes to the database without the shim. */
  if (!suffix || (port && !*suffix && !is_in_vfs && (flags & O_ACCMODE) != O_RDONLY && !(flags & O_APPEND))) return path;
  if (port) install_shims();
  snprintf(buffer, PATH_MAX, "%s%s", copy_path, suffix);
  return buffer;
}

/* All arguments are passed in integer registers, so one signature fits every function. `flags` are those of open. */
typedef long function(long, long, long, long, long);
#define REDIRECT(symbol, folder, path, flags)                        \
  function redirected_##symbol __asm__(#symbol);                     \
  long redirected_##symbol(long a, long b, long c, long d, long e) { \
    char buffer[PATH_MAX];                                           \
    path = (long)redirect(folder, (const char *)path, flags, buffer); \
    return ((function *)NEXT(symbol))(a, b, c, d, e);                \
  }
#define REDIRECT_WITH_64(symbol, ...) REDIRECT(symbol, __VA_ARGS__) REDIRECT(symbol##64, __VA_ARGS__)

REDIRECT_WITH_64(open, AT_FDCWD, a, b)
REDIRECT_WITH_64(openat, a, b, c)
REDIRECT_WITH_64(fopen, AT_FDCWD, a, strpbrk((const char *)b, "w+") ? O_RDWR : O_RDONLY)
REDIRECT_WITH_64(stat, AT_FDCWD, a, 0)
REDIRECT_WITH_64(lstat, AT_FDCWD, a, 0)
REDIRECT_WITH_64(__xstat, AT_FDCWD, b, 0)
REDIRECT_WITH_64(__lxstat, AT_FDCWD, b, 0)
REDIRECT_WITH_64(fstatat, a, b, 0)
REDIRECT(statx, a, b, 0)
REDIRECT(access, AT_FDCWD, a, 0)
REDIRECT(faccessat, a, b, 0)
REDIRECT(chmod, AT_FDCWD, a, 0)
REDIRECT(utime, AT_FDCWD, a, 0)
REDIRECT(unlink, AT_FDCWD, a, 0)
REDIRECT(unlinkat, a, b, 0)

/* libuv calls statx through this function. */
long redirected_syscall(long, long, long, long, long, long, long) __asm__("syscall");
long redirected_syscall(long number, long a, long b, long c, long d, long e, long f) {
  return number == SYS_statx ? (int)redirected_statx(a, b, c, d, e) : REAL(syscall)(number, a, b, c, d, e, f);
}

/*
 * With RTLD_DEEPBIND, as PHP loads its extensions, SQLite would bind to the C library instead of these functions. The
 * call must be a tail call, because the loader resolves a name with the search path of the calling object.
 */
void *dlopen(const char *path, int flags) {
#ifdef RTLD_DEEPBIND
  flags &= ~RTLD_DEEPBIND;
#endif
  return REAL(dlopen)(path, flags);
}
