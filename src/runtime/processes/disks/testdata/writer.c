/*
 * Usage: writer STEP...
 *
 * Runs one file operation for each step in the working directory, prints "done" and waits. The steps that write put
 * "new" at the position of the descriptor. Exits with 3 if a call fails.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

static int fd;
static char *mapping;
static struct iovec parts[] = {{"n", 1}, {"ew", 2}};

static off_t position(void) { return lseek(fd, 0, SEEK_CUR); }

static int source(void) {
  int copy = memfd_create("source", 0);
  return pwrite(copy, "new", 3, 0) == 3 ? copy : -1;
}

static long splice_new(void) {
  int ends[2];
  loff_t offset = position();
  return pipe(ends) || write(ends[1], "new", 3) != 3 ? -1 : splice(ends[0], NULL, fd, &offset, 3, 0);
}

static long copy_new(void) {
  int copy = open(".", O_TMPFILE | O_RDWR, 0600);
  return pwrite(copy, "new", 3, 0) != 3 ? -1 : copy_file_range(copy, NULL, fd, NULL, 3, 0);
}

static long submit(int operation, int flags) {
  aio_context_t context = 0;
  struct io_event event;
  struct iocb call = {.aio_fildes = fd, .aio_lio_opcode = operation, .aio_rw_flags = flags}, *list = &call;
  if (operation == IOCB_CMD_PWRITE) call.aio_buf = (size_t) "new", call.aio_nbytes = 3, call.aio_offset = position();
  if (syscall(SYS_io_setup, 1, &context) || syscall(SYS_io_submit, context, 1, &list) != 1) return -1;
  return syscall(SYS_io_getevents, context, 1, 1, &event, NULL) == 1 ? event.res : -1;
}

static void *sync_in_thread(void *unused) { return fsync(fd) ? &fd : unused; }

static long run(const char *step, const char *argument) {
  pthread_t thread;
  void *result;
#define STEP(name, action) \
  if (!strcmp(step, name)) return action
  STEP("open", fd = open(argument, O_RDWR | O_CREAT, 0600));
  STEP("O_RDONLY", fd = open(argument, O_RDONLY));
  STEP("O_APPEND", fd = open(argument, O_WRONLY | O_APPEND));
  STEP("O_TRUNC", fd = open(argument, O_WRONLY | O_TRUNC));
  STEP("O_SYNC", fd = open(argument, O_WRONLY | O_SYNC));
  STEP("O_DSYNC", fd = open(argument, O_WRONLY | O_DSYNC));
  STEP("seek", lseek(fd, atol(argument), SEEK_SET));
  STEP("write", write(fd, "new", 3));
  STEP("pwrite", pwrite(fd, "new", 3, atol(argument)));
  STEP("writev", writev(fd, parts, 2));
  STEP("pwritev", pwritev(fd, parts, 2, position()));
  STEP("pwritev2", pwritev2(fd, parts, 2, -1, 0));
  STEP("RWF_SYNC", pwritev2(fd, parts, 2, -1, RWF_SYNC));
  STEP("RWF_DSYNC", pwritev2(fd, parts, 2, -1, RWF_DSYNC));
  STEP("sendfile", sendfile(fd, source(), NULL, 3));
  STEP("splice", splice_new());
  STEP("copy_file_range", copy_new());
  STEP("aio_write", submit(IOCB_CMD_PWRITE, 0));
  STEP("aio_write_dsync", submit(IOCB_CMD_PWRITE, RWF_DSYNC));
  STEP("aio_fsync", submit(IOCB_CMD_FSYNC, 0));
  STEP("ftruncate", ftruncate(fd, atol(argument)));
  STEP("failing_ftruncate", ftruncate(fd, 0) == 0 ? -1 : 0);
  STEP("fallocate", fallocate(fd, 0, 0, atol(argument)));
  STEP("mmap", (long)(mapping = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0)));
  STEP("store", (long)memcpy(mapping + atol(argument), "new", 3));
  STEP("MS_SYNC", msync(mapping, 4096, MS_SYNC));
  STEP("MS_ASYNC", msync(mapping, 4096, MS_ASYNC));
  STEP("fsync", fsync(fd));
  STEP("fdatasync", fdatasync(fd));
  STEP("sync", (sync(), 0));
  STEP("syncfs", syncfs(fd));
  STEP("sync_file_range", sync_file_range(fd, 0, 0, atoi(argument)));
  STEP("thread_fsync", pthread_create(&thread, NULL, sync_in_thread, NULL) || pthread_join(thread, &result) || result ? -1 : 0);
  STEP("close", close(fd));
  STEP("rename", rename(argument, "data"));
  STEP("unlink", unlink(argument));
  STEP("io_uring", syscall(425, 1, (char[120]){0}) < 0 && errno == ENOSYS ? 0 : -1);
  /* The remaining steps run in a child with its own session. */
  STEP("fork", fork() ? pause() : setsid());
  return -1;
}

int main(int count, char **steps) {
  for (int index = 1; index < count; index++) {
    char *argument = strchr(steps[index], '=');
    if (argument) *argument++ = 0;
    if (run(steps[index], argument ? argument : "data") < 0) return perror(steps[index]), 3;
  }
  printf("done %d\n", getpid());
  fflush(stdout);
  pause();
}
