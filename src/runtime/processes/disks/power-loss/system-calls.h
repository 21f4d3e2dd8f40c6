/* Updates the undo log for each intercepted system call, before the kernel executes the call. */
#include <errno.h>
#include <limits.h>
#include <linux/aio_abi.h>
#include <linux/falloc.h>
#include <linux/seccomp.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include "undo-log.h"

/* Older C libraries lack these constants. */
#define WRITE_SYNC_FLAGS 0x6 /* RWF_DSYNC | RWF_SYNC */
#define WRITE_APPEND_FLAG 0x10 /* RWF_APPEND */
#define IO_URING_SETUP 425
#define AT_POSITION ((off_t)-1)

static const int INTERCEPTED[] = {
    SYS_write,     SYS_pwrite64,  SYS_writev,          SYS_pwritev,   SYS_pwritev2,        SYS_sendfile,
    SYS_splice,    SYS_ftruncate, SYS_copy_file_range, SYS_fallocate, SYS_io_submit,       SYS_fsync,
    SYS_fdatasync, SYS_sync,      SYS_syncfs,          SYS_msync,     SYS_sync_file_range, IO_URING_SETUP,
};

static char folder[PATH_MAX];
/* The reason why a sync may have gone unnoticed. If it is set, nothing is rolled back. */
static const char *blind_spot;

/* Other errors mean that the thread has exited or that the call is invalid. */
static void note_access_error(void) {
  if (errno == EACCES || errno == EPERM) blind_spot = "a process of the server does not allow inspection through /proc";
}

static bool read_memory(pid_t thread, uint64_t address, void *buffer, size_t size) {
  struct iovec local = {buffer, size}, remote = {(void *)address, size};
  ssize_t length = process_vm_readv(thread, &local, 1, &remote, 1, 0);
  if (length < 0) note_access_error();
  return length == (ssize_t)size;
}

/* The tracked file behind a descriptor. With `add`, a regular file in the data folder starts to be tracked. */
static struct file *file_of(pid_t thread, int fd, bool add, struct stat *status) {
  char link[64], path[PATH_MAX];
  snprintf(link, sizeof link, "/proc/%d/fd/%d", thread, fd);
  if (stat(link, status) != 0) {
    note_access_error();
    return NULL;
  }
  if (!S_ISREG(status->st_mode)) return NULL;
  struct file *file = find_file(status);
  if (file) limit_size(file, status->st_size);
  if (file || !add) return file;
  size_t prefix = strlen(folder);
  bool is_inside = readlink(link, path, sizeof path) > (ssize_t)prefix && !memcmp(path, folder, prefix) && path[prefix] == '/';
  return is_inside ? add_file(link) : NULL;
}

static bool read_descriptor(pid_t thread, int fd, long long *position, unsigned *flags) {
  char text[128];
  snprintf(text, sizeof text, "/proc/%d/fdinfo/%d", thread, fd);
  int info = open(text, O_RDONLY | O_CLOEXEC);
  if (info < 0) return false;
  ssize_t length = read(info, text, sizeof text - 1);
  close(info);
  text[length < 0 ? 0 : length] = 0;
  return sscanf(text, "pos: %lld flags: %o", position, flags) == 2;
}

static void record_write(struct file *file, pid_t thread, int fd, off_t offset, uint64_t length, int write_flags) {
  long long position;
  unsigned flags;
  counts.writes++;
  if (!is_undoable(file)) return;
  if (!read_descriptor(thread, fd, &position, &flags)) {
    stop_tracking(file, EXEMPT);
  } else if ((flags & O_DSYNC) || (write_flags & WRITE_SYNC_FLAGS)) { /* O_SYNC includes the bit O_DSYNC. */
    stop_tracking(file, SYNCHRONOUS);
  } else if (!(flags & O_APPEND) && !(write_flags & WRITE_APPEND_FLAG)) {
    off_t start = offset == AT_POSITION ? position : offset;
    /* One call transfers less than 2 GiB. */
    if (start < file->synced_size) save_range(file, start, start + (off_t)(length < INT_MAX ? length : INT_MAX));
  }
}

static void before_write(pid_t thread, int fd, off_t offset, uint64_t length, int flags) {
  struct stat status;
  struct file *file = file_of(thread, fd, true, &status);
  if (file) record_write(file, thread, fd, offset, length, flags);
}

static void before_vector_write(pid_t thread, int fd, off_t offset, uint64_t address, uint64_t count, int flags) {
  static struct iovec vectors[IOV_MAX];
  struct stat status;
  struct file *file = file_of(thread, fd, true, &status);
  if (!file || count > IOV_MAX || !read_memory(thread, address, vectors, count * sizeof *vectors)) return;
  uint64_t length = 0;
  for (uint64_t index = 0; index < count; index++) length += vectors[index].iov_len;
  record_write(file, thread, fd, offset, length, flags);
}

static void before_copy(pid_t thread, int fd, uint64_t offset_address, uint64_t length) {
  off_t offset = AT_POSITION;
  if (!offset_address || read_memory(thread, offset_address, &offset, sizeof offset)) before_write(thread, fd, offset, length, 0);
}

static void before_sync(pid_t thread, int fd) {
  struct stat status;
  struct file *file = file_of(thread, fd, false, &status);
  if (file) mark_synced(file);
}

/* The size is recorded, so that an unsynced extension is undone. */
static void before_resize(pid_t thread, int fd, off_t size, int allocation_mode) {
  struct stat status;
  struct file *file = file_of(thread, fd, true, &status);
  long long position;
  unsigned flags;
  if (!file || !read_descriptor(thread, fd, &position, &flags) || (flags & O_ACCMODE) == O_RDONLY) return;
  if (size >= 0) limit_size(file, size);
  if (flags & O_DSYNC) stop_tracking(file, SYNCHRONOUS);
  if (allocation_mode & (FALLOC_FL_COLLAPSE_RANGE | FALLOC_FL_INSERT_RANGE)) stop_tracking(file, EXEMPT);
}

static void before_shared_mapping(pid_t thread, int fd) {
  struct stat status;
  struct file *file = file_of(thread, fd, true, &status);
  if (!file) return;
  counts.writes++;
  save_mapped(file);
}

/* Syncs the whole of each file that is mapped in the range. */
static void before_msync(pid_t thread, uint64_t address, uint64_t length) {
  char line[PATH_MAX + 128];
  snprintf(line, sizeof line, "/proc/%d/maps", thread);
  FILE *maps = fopen(line, "re");
  if (!maps) {
    note_access_error();
    return;
  }
  while (fgets(line, sizeof line, maps)) {
    unsigned long start, end, inode;
    int path = 0;
    struct stat status;
    line[strcspn(line, "\n")] = 0;
    if (sscanf(line, "%lx-%lx %*s %*s %*s %lu %n", &start, &end, &inode, &path) != 3) continue;
    if (end <= address || start >= address + length) continue;
    /* On overlayfs and btrfs, the device and inode in the list can differ from those of stat. */
    struct file *named = stat(line + path, &status) == 0 ? find_file(&status) : NULL;
    for (struct file *file = files, *next; file; file = next) {
      next = file->next;
      if (file == named || file->inode == inode) mark_synced(file);
    }
  }
  fclose(maps);
}

/* Linux AIO. A sync covers the writes that completed before it was submitted. */
static void before_submit(pid_t thread, long count, uint64_t list) {
  for (long index = 0; index < count; index++) {
    uint64_t address;
    struct iocb call;
    if (!read_memory(thread, list + index * sizeof address, &address, sizeof address)) return;
    if (!read_memory(thread, address, &call, sizeof call)) return;
    int fd = call.aio_fildes, operation = call.aio_lio_opcode;
    if (operation == IOCB_CMD_FSYNC || operation == IOCB_CMD_FDSYNC) before_sync(thread, fd);
    if (operation == IOCB_CMD_PWRITE) before_write(thread, fd, call.aio_offset, call.aio_nbytes, call.aio_rw_flags);
    if (operation == IOCB_CMD_PWRITEV) before_vector_write(thread, fd, call.aio_offset, call.aio_buf, call.aio_nbytes, call.aio_rw_flags);
  }
}

/* io_uring would bypass the filter. Programs fall back to ordinary calls, as they do under Docker's default profile. */
static void refuse_io_uring(struct seccomp_notif_resp *response) {
  static bool is_reported;
  if (!is_reported) fprintf(stderr, "quorate: io_uring is disabled, because power-loss cannot observe it\n");
  is_reported = true;
  response->flags = 0;
  response->error = -ENOSYS;
}

static void handle_call(const struct seccomp_notif *call, struct seccomp_notif_resp *response) {
  const __u64 *args = call->data.args;
  const unsigned write_and_wait = SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
  pid_t thread = call->pid;
  switch (call->data.nr) {
    case SYS_write: before_write(thread, args[0], AT_POSITION, args[2], 0); break;
    case SYS_pwrite64: before_write(thread, args[0], args[3], args[2], 0); break;
    case SYS_writev: before_vector_write(thread, args[0], AT_POSITION, args[1], args[2], 0); break;
    case SYS_pwritev: before_vector_write(thread, args[0], args[3], args[1], args[2], 0); break;
    case SYS_pwritev2: before_vector_write(thread, args[0], args[3], args[1], args[2], args[5]); break;
    case SYS_sendfile: before_copy(thread, args[0], 0, args[3]); break;
    case SYS_splice:
    case SYS_copy_file_range: before_copy(thread, args[2], args[3], args[4]); break;
    case SYS_io_submit: before_submit(thread, args[1], args[2]); break;
    case SYS_ftruncate: before_resize(thread, args[0], args[1], 0); break;
    case SYS_fallocate: before_resize(thread, args[0], -1, args[1]); break;
    case SYS_mmap: before_shared_mapping(thread, args[4]); break;
    case SYS_fsync:
    case SYS_fdatasync: before_sync(thread, args[0]); break;
    case SYS_msync:
      if (args[2] & MS_SYNC) before_msync(thread, args[0], args[1]);
      break;
    case SYS_sync_file_range:
      /* This call does not flush the device's cache, but it suffices on a device with power-loss protection. */
      if ((args[3] & write_and_wait) == write_and_wait) before_sync(thread, args[0]);
      break;
    case SYS_sync:
    case SYS_syncfs:
      mark_all_synced();
      /* The call succeeds without being executed, because it would flush the files of the whole machine. */
      response->flags = 0;
      break;
    case IO_URING_SETUP: refuse_io_uring(response); break;
  }
}
