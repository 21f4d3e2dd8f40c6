/* Decodes the intercepted system calls, and records those that change or sync the data folder. */
#include <linux/aio_abi.h>
#include <linux/falloc.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include "trace.h"

/* Older C libraries lack these constants. */
#define WRITE_SYNC_FLAGS 0x6 /* RWF_DSYNC | RWF_SYNC */
#define WRITE_APPEND_FLAG 0x10 /* RWF_APPEND */
#define EXCHANGE_FLAG 0x2 /* RENAME_EXCHANGE */
#define IO_URING_SETUP 425
#define OPENAT2 437
#define TMPFILE_FLAG (O_TMPFILE & ~O_DIRECTORY)
#define CHANGING_OPEN_FLAGS (O_CREAT | O_TRUNC | TMPFILE_FLAG)
#define AT_POSITION ((off_t)-1)
#define LINK_MAX_LENGTH (PATH_MAX + 64)

static const int INTERCEPTED[] = {
    SYS_write,     SYS_pwrite64,  SYS_writev,          SYS_pwritev,   SYS_pwritev2,        SYS_sendfile,
    SYS_splice,    SYS_ftruncate, SYS_copy_file_range, SYS_fallocate, SYS_io_submit,       SYS_fsync,
    SYS_fdatasync, SYS_sync,      SYS_syncfs,          SYS_msync,     SYS_sync_file_range, IO_URING_SETUP,
    SYS_truncate,  SYS_renameat,  SYS_renameat2,       SYS_unlinkat,  SYS_mkdirat,         SYS_linkat,
    SYS_symlinkat, SYS_mknodat,   OPENAT2,
#ifdef SYS_open
    SYS_creat,     SYS_rename,    SYS_unlink,          SYS_rmdir,     SYS_mkdir,           SYS_link,
    SYS_symlink,   SYS_mknod,
#endif
};

enum action { IGNORED, WRITES, RESIZES, OPENS, CREATES, LINKS, UNLINKS, RENAMES, MAPS, SUBMITS, SYNCS, SYNCS_MAPPING, SYNCS_ALL, HINTS };

struct call {
  struct call *next;
  pid_t thread;
  long number;
  uint64_t args[6];
  double entered_ms;
  bool is_running, is_sync, is_append, is_new;
  enum action action;
  /* The caller's descriptor, and our own for the same file. */
  int fd, own_fd;
  off_t offset;
  uint64_t flags;
  struct stat status;
  char path[PATH_MAX], new_path[PATH_MAX];
};

/* Other errors mean that the thread has exited or that the call is invalid. */
static bool note_access_error(void) {
  if (errno == EACCES || errno == EPERM) blind("a process or one of its files does not allow inspection through /proc");
  return false;
}

static bool read_memory(pid_t thread, uint64_t address, void *buffer, size_t size) {
  struct iovec local = {buffer, size}, remote = {(void *)address, size};
  return process_vm_readv(thread, &local, 1, &remote, 1, 0) > 0 || note_access_error();
}

static void note_outside(const struct call *call) {
  static ino_t noted[2][64];
  struct stat output;
  ino_t inode = call->status.st_ino, *slot = &noted[call->is_sync][inode % 64];
  if (*slot == inode || !S_ISREG(call->status.st_mode) || call->status.st_nlink == 0) return;
  *slot = inode;
  if (fstat(output_fd, &output) != 0 || output.st_ino != inode) emit_text(call->is_sync ? OUTSIDE_SYNC : OUTSIDE, 0, 0, 0, call->path);
}

static bool read_descriptor(const struct call *call, long long *position, unsigned *flags) {
  char text[128] = "", name[64];
  snprintf(name, sizeof name, "/proc/%d/fdinfo/%d", call->thread, call->fd);
  int info = open(name, O_RDONLY);
  bool is_read = read(info, text, sizeof text - 1) > 0;
  close(info);
  return is_read && sscanf(text, "pos: %lld flags: %o", position, flags) == 2;
}

/* Returns `action` if the descriptor refers to a file or directory in the folder. */
static enum action on_descriptor(struct call *call, int fd, enum action action) {
  char link[64];
  long long position;
  unsigned flags;
  snprintf(link, sizeof link, "/proc/%d/fd/%d", call->thread, call->fd = fd);
  ssize_t length = readlink(link, call->path, PATH_MAX - 1);
  if (length < 0) return note_access_error(), IGNORED;
  call->path[length] = 0;
  if (call->path[0] != '/' || stat(link, &call->status) != 0 || !is_stored(&call->status)) return IGNORED;
  if (action == WRITES && read_descriptor(call, &position, &flags)) {
    call->is_sync |= (flags & O_DSYNC) != 0; /* O_SYNC includes the bit O_DSYNC. */
    call->is_append |= (flags & O_APPEND) != 0;
  }
  if (!inside(call->path)) return action == MAPS || action == OPENS ? IGNORED : (note_outside(call), IGNORED);
  if (action != WRITES && action != RESIZES && action != MAPS) return action;
  if (call->own_fd >= 0) close(call->own_fd);
  return (call->own_fd = open(link, O_RDONLY)) >= 0 || note_access_error() ? action : IGNORED;
}

static enum action on_write(struct call *call, int fd, off_t offset, int flags) {
  call->offset = offset;
  call->is_sync = flags & WRITE_SYNC_FLAGS;
  call->is_append = flags & WRITE_APPEND_FLAG;
  return on_descriptor(call, fd, WRITES);
}

/* Turns a path argument into a path that is valid in this process. */
static bool read_path(pid_t thread, int directory, uint64_t address, char *link) {
  char name[PATH_MAX] = "";
  if (!read_memory(thread, address, name, sizeof name - 1)) return false;
  if (!strncmp(name, "/proc/self/", 11)) sprintf(link, "/proc/%d/%s", thread, name + 11);
  else if (name[0] == '/') strcpy(link, name);
  else if (directory == AT_FDCWD) sprintf(link, "/proc/%d/cwd/%s", thread, name);
  else sprintf(link, "/proc/%d/fd/%d/%s", thread, directory, name);
  return true;
}

/* Resolves all but the last component, and returns whether the entry lies in the folder. */
static bool resolve_entry(pid_t thread, int directory, uint64_t address, char *path) {
  char link[LINK_MAX_LENGTH];
  path[0] = 0;
  if (!read_path(thread, directory, address, link)) return false;
  for (size_t end = strlen(link); end > 1 && link[end - 1] == '/';) link[--end] = 0;
  char *name = strrchr(link, '/');
  *name++ = 0;
  if (!realpath(link, path) || strlen(path) + strlen(name) + 2 > PATH_MAX) return false;
  return inside(strcat(strcat(path, "/"), name));
}

static enum action on_entry(struct call *call, int directory, uint64_t address, enum action action) {
  return resolve_entry(call->thread, directory, address, call->path) ? action : IGNORED;
}

static enum action on_rename(struct call *call, int from_directory, uint64_t from, int to_directory, uint64_t to, int flags) {
  call->flags = flags;
  bool is_source_inside = resolve_entry(call->thread, from_directory, from, call->path);
  return resolve_entry(call->thread, to_directory, to, call->new_path) || is_source_inside ? RENAMES : IGNORED;
}

static enum action on_open(struct call *call, int directory, uint64_t address, uint64_t flags) {
  char link[LINK_MAX_LENGTH];
  if (!(flags & CHANGING_OPEN_FLAGS) || !read_path(call->thread, directory, address, link)) return IGNORED;
  call->flags = flags;
  call->is_new = (flags & TMPFILE_FLAG) || stat(link, &call->status) != 0;
  /* Opening a FIFO may block, so it must not exclude other calls. */
  return call->is_new || S_ISREG(call->status.st_mode) ? OPENS : IGNORED;
}

static enum action on_truncate(struct call *call) {
  char link[LINK_MAX_LENGTH];
  if (!read_path(call->thread, AT_FDCWD, call->args[0], link) || !realpath(link, call->path) || !inside(call->path)) return IGNORED;
  if (call->own_fd >= 0) close(call->own_fd);
  return (call->own_fd = open(call->path, O_RDONLY | O_NONBLOCK)) >= 0 ? RESIZES : IGNORED;
}

/* Runs before the kernel executes the call. */
static enum action decode(struct call *call) {
  const uint64_t *args = call->args;
  off_t value = AT_POSITION;
  switch (call->number) {
    case SYS_write:
    case SYS_writev:
    case SYS_sendfile: return on_write(call, args[0], AT_POSITION, 0);
    case SYS_pwrite64:
    case SYS_pwritev: return on_write(call, args[0], args[3], 0);
    case SYS_pwritev2: return on_write(call, args[0], args[3], args[5]);
    case SYS_splice:
    case SYS_copy_file_range:
      if (args[3]) read_memory(call->thread, args[3], &value, sizeof value);
      return on_write(call, args[2], value, 0);
    case SYS_io_submit: return SUBMITS;
    case SYS_truncate: return on_truncate(call);
    case SYS_ftruncate:
    case SYS_fallocate: return on_descriptor(call, args[0], RESIZES);
    case SYS_mmap: return on_descriptor(call, args[4], MAPS);
    case SYS_fsync:
    case SYS_fdatasync: return call->is_sync = true, on_descriptor(call, args[0], SYNCS);
    case SYS_msync: return call->is_sync = args[2] & MS_SYNC, SYNCS_MAPPING;
    case SYS_sync_file_range: return on_descriptor(call, args[0], HINTS);
    case SYS_sync:
    case SYS_syncfs: return call->is_sync = true, SYNCS_ALL;
    case SYS_openat: return on_open(call, args[0], args[1], args[2]);
    case OPENAT2: return read_memory(call->thread, args[2], &value, sizeof value) ? on_open(call, args[0], args[1], value) : IGNORED;
    case SYS_renameat: return on_rename(call, args[0], args[1], args[2], args[3], 0);
    case SYS_renameat2: return on_rename(call, args[0], args[1], args[2], args[3], args[4]);
    case SYS_unlinkat: return on_entry(call, args[0], args[1], UNLINKS);
    case SYS_mknodat:
    case SYS_mkdirat: return on_entry(call, args[0], args[1], CREATES);
    case SYS_symlinkat: return on_entry(call, args[1], args[2], CREATES);
    case SYS_linkat: return on_entry(call, args[2], args[3], LINKS);
#ifdef SYS_open
    case SYS_open: return on_open(call, AT_FDCWD, args[0], args[1]);
    case SYS_creat: return on_open(call, AT_FDCWD, args[0], O_CREAT | O_TRUNC);
    case SYS_rename: return on_rename(call, AT_FDCWD, args[0], AT_FDCWD, args[1], 0);
    case SYS_rmdir:
    case SYS_unlink: return on_entry(call, AT_FDCWD, args[0], UNLINKS);
    case SYS_mknod:
    case SYS_mkdir: return on_entry(call, AT_FDCWD, args[0], CREATES);
    case SYS_symlink: return on_entry(call, AT_FDCWD, args[1], CREATES);
    case SYS_link: return on_entry(call, AT_FDCWD, args[1], LINKS);
#endif
  }
  return IGNORED;
}

/* The data is read back from the file, which works for every kind of write. */
static void record_write(struct call *call, long length) {
  long long end = call->offset + length;
  unsigned flags;
  if (call->is_append) end = lseek(call->own_fd, 0, SEEK_END);
  else if (call->offset == AT_POSITION && !read_descriptor(call, &end, &flags)) return;
  emit_written(call->own_fd, call->status.st_ino, end - length, end);
  if (call->is_sync) emit_sync(call->status.st_ino, end - length, end, "O_DSYNC");
}

static void record_resize(struct call *call) {
  int mode = call->number == SYS_fallocate ? call->args[1] : 0;
  off_t old_size = call->status.st_size, end = call->args[2] + call->args[3];
  if (fstat(call->own_fd, &call->status) == 0) emit_size(&call->status);
  if (mode & (FALLOC_FL_COLLAPSE_RANGE | FALLOC_FL_INSERT_RANGE)) blind("the program moves ranges of a file with fallocate");
  if (mode & (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE)) emit_written(call->own_fd, call->status.st_ino, call->args[2], end < old_size ? end : old_size);
}

static void record_open(struct call *call, int fd) {
  if (on_descriptor(call, fd, OPENS) == IGNORED) return;
  if (call->is_new) emit_paths(CREATE, &call->status, call->flags & TMPFILE_FLAG ? "" : inside(call->path), "");
  else if (call->flags & O_TRUNC) emit_size(&call->status);
}

static void record_rename(struct call *call) {
  const char *from = inside(call->path), *to = inside(call->new_path);
  if (lstat(call->new_path, &call->status) == 0 && !is_stored(&call->status)) return;
  if (from && to) emit_paths(call->flags & EXCHANGE_FLAG ? EXCHANGE : RENAME, &call->status, from, to);
  else if (from) emit_paths(UNLINK, &call->status, from, "");
  else blind("the program moved a file from another folder into the data folder");
}

static void record_msync(struct call *call) {
  char line[PATH_MAX + 128];
  uint64_t from = call->args[0], to = from + call->args[1];
  snprintf(line, sizeof line, "/proc/%d/maps", call->thread);
  FILE *maps = fopen(line, "r");
  if (!maps) return (void)note_access_error();
  while (fgets(line, sizeof line, maps)) {
    unsigned long start, end, offset, inode;
    char access[5];
    int path = 0;
    line[strcspn(line, "\n")] = 0;
    if (sscanf(line, "%lx-%lx %4s %lx %*s %lu %n", &start, &end, access, &offset, &inode, &path) != 5) continue;
    if (end <= from || start >= to || access[3] != 's') continue;
    snprintf(call->path, PATH_MAX, "%s", line + path);
    /* On overlayfs and btrfs, the inode in the list can differ from that of stat. */
    if (stat(call->path, &call->status) == 0) inode = call->status.st_ino;
    if (!inside(call->path)) note_outside(call);
    else if (call->is_sync) emit_sync(inode, offset + (from > start ? from - start : 0), offset + (to < end ? to : end) - start, "msync");
    else emit_text(HINT, inode, 0, 0, "msync without MS_SYNC");
  }
  fclose(maps);
}

/* An asynchronous write may not have reached the file yet, so its data comes from the caller's memory. */
static void record_async_write(struct call *call, const struct iocb *request) {
  struct iovec part = {(void *)request->aio_buf, request->aio_nbytes};
  bool is_vector = request->aio_lio_opcode == IOCB_CMD_PWRITEV;
  off_t end = call->offset;
  if (call->is_append) blind("the program appends with asynchronous I/O");
  for (size_t index = 0; index < (is_vector ? request->aio_nbytes : 1); index++) {
    if (is_vector && !read_memory(call->thread, request->aio_buf + index * sizeof part, &part, sizeof part)) return;
    for (size_t done = 0, length; done < part.iov_len; done += length, end += length) {
      length = part.iov_len - done < CHUNK ? part.iov_len - done : CHUNK;
      if (read_memory(call->thread, (uint64_t)part.iov_base + done, chunk, length)) emit(WRITE, call->status.st_ino, end, 0, chunk, length);
    }
  }
  if (call->is_sync) emit_sync(call->status.st_ino, call->offset, end, "O_DSYNC");
}

/* Linux AIO. Another thread may reuse a request as soon as it completes, so this runs before the call. */
static void record_submit(struct call *call) {
  for (long index = 0; index < (long)call->args[1]; index++) {
    uint64_t address;
    struct iocb request;
    if (!read_memory(call->thread, call->args[2] + index * sizeof address, &address, sizeof address)) return;
    if (!read_memory(call->thread, address, &request, sizeof request)) return;
    int fd = request.aio_fildes, operation = request.aio_lio_opcode;
    call->is_sync = operation == IOCB_CMD_FSYNC || operation == IOCB_CMD_FDSYNC;
    if (call->is_sync && on_descriptor(call, fd, SYNCS)) emit_sync(call->status.st_ino, 0, LONG_MAX, "fsync");
    if (operation != IOCB_CMD_PWRITE && operation != IOCB_CMD_PWRITEV) continue;
    if (on_write(call, fd, request.aio_offset, request.aio_rw_flags)) record_async_write(call, &request);
  }
}

/* Runs after the call has succeeded, and before its thread continues. */
static void record(struct call *call, long result) {
  ino_t inode = call->status.st_ino;
  switch (call->action) {
    case WRITES: record_write(call, result); break;
    case RESIZES: record_resize(call); break;
    case OPENS: record_open(call, result); break;
    case CREATES:
    case LINKS:
      if (lstat(call->path, &call->status) == 0) emit_entry(call->action == LINKS ? LINK : CREATE, call->path, &call->status);
      break;
    case UNLINKS: emit_paths(UNLINK, &call->status, inside(call->path), ""); break;
    case RENAMES: record_rename(call); break;
    case MAPS: add_mapped(call->own_fd, inode); break;
    case SYNCS: emit_sync(inode, 0, LONG_MAX, call->number == SYS_fsync ? "fsync" : "fdatasync"); break;
    case SYNCS_MAPPING: record_msync(call); break;
    case SYNCS_ALL:
      scan_all_mapped();
      emit_text(SYNC_ALL, 0, 0, 0, "sync");
      break;
    case HINTS: emit_text(HINT, inode, 0, 0, "sync_file_range"); break;
    case SUBMITS:
    case IGNORED: break;
  }
}
