/*
 * The undo log: for each file with unsynced writes, its size and the overwritten pages as of its last sync.
 *
 * A sync costs time in proportion to the pages written since the previous one, not to the size of the file.
 *
 * A power loss may keep any unsynced write. Whenever a write cannot be recorded, the file is therefore left as it is,
 * which can hide a bug but never fakes one.
 */
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PAGE 4096
/* 256 MiB of saved pages. */
#define SAVED_PAGES_MAX 65536
/* Stores to a mapping are invisible, so a mapped file is copied at each sync. A larger file is exempt instead. */
#define MAPPED_SIZE_MAX (8 << 20)

struct page {
  struct page *next;
  off_t index;
  char data[PAGE];
};

enum tracking {
  WRITES,
  MAPPED,
  /* The file is written with O_SYNC or a similar flag. */
  SYNCHRONOUS,
  /* The file exceeds a limit. */
  EXEMPT,
};

struct file {
  struct file *next;
  dev_t device;
  ino_t inode;
  /* The open descriptor follows renames, and prevents the reuse of the inode number after an unlink. */
  int fd;
  enum tracking tracking;
  off_t synced_size;
  struct page *pages;
  /* One bit for each page below synced_size. */
  unsigned char *is_saved;
};

static struct file *files;
static long saved_pages;
static struct {
  long writes, files, bytes, exempt;
} counts;

static void drop_pages(struct file *file) {
  while (file->pages) {
    struct page *page = file->pages;
    file->pages = page->next;
    free(page);
    saved_pages--;
  }
  free(file->is_saved);
  file->is_saved = NULL;
}

static bool is_undoable(const struct file *file) { return file->tracking == WRITES || file->tracking == MAPPED; }

/* Keeps all past and future writes to the file. */
static void stop_tracking(struct file *file, enum tracking reason) {
  if (!is_undoable(file)) return;
  drop_pages(file);
  file->tracking = reason;
}

static void forget(struct file *file) {
  struct file **link = &files;
  while (*link != file) link = &(*link)->next;
  *link = file->next;
  drop_pages(file);
  close(file->fd);
  free(file);
}

static struct file *find_file(const struct stat *status) {
  struct file *file = files;
  while (file && (file->inode != status->st_ino || file->device != status->st_dev)) file = file->next;
  return file;
}

static void forget_unlinked(void) {
  for (struct file *file = files, *next; file; file = next) {
    struct stat status;
    next = file->next;
    if (fstat(file->fd, &status) == 0 && status.st_nlink == 0) forget(file);
  }
}

/* Starts to track a file, whose current contents count as synced. */
static struct file *add_file(const char *path) {
  static unsigned added;
  if (++added % 256 == 0) forget_unlinked();
  struct file *file = calloc(1, sizeof *file);
  struct stat status;
  /* A descriptor that is open for writing would prevent the server from executing the file. */
  int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  /* The server may have reused its descriptor for another file, so the identity is read again. */
  if (!file || fd < 0 || fstat(fd, &status) != 0 || !S_ISREG(status.st_mode) || find_file(&status)) {
    if (fd >= 0) close(fd);
    free(file);
    return NULL;
  }
  *file = (struct file){files, status.st_dev, status.st_ino, fd, WRITES, status.st_size, NULL, NULL};
  return files = file;
}

/* Saves the synced contents of the bytes from `start` to `end`, before they are overwritten. */
static void save_range(struct file *file, off_t start, off_t end) {
  if (end > file->synced_size) end = file->synced_size;
  if (!is_undoable(file) || start < 0 || start >= end) return;
  if (!file->is_saved) file->is_saved = calloc(file->synced_size / PAGE / 8 + 1, 1);
  for (off_t index = start / PAGE; index * PAGE < end; index++) {
    if (file->is_saved && (file->is_saved[index / 8] >> (index % 8) & 1)) continue;
    struct page *page = file->is_saved && saved_pages < SAVED_PAGES_MAX ? calloc(1, sizeof *page) : NULL;
    if (!page || pread(file->fd, page->data, PAGE, index * PAGE) < 0) {
      free(page);
      stop_tracking(file, EXEMPT);
      return;
    }
    page->index = index;
    page->next = file->pages;
    file->pages = page;
    file->is_saved[index / 8] |= 1 << (index % 8);
    saved_pages++;
  }
}

static void save_mapped(struct file *file) {
  if (!is_undoable(file)) return;
  file->tracking = MAPPED;
  if (file->synced_size > MAPPED_SIZE_MAX) stop_tracking(file, EXEMPT);
  save_range(file, 0, file->synced_size);
}

/* A truncation is durable at once, like a rename or an unlink. */
static void limit_size(struct file *file, off_t size) {
  if (size < file->synced_size) file->synced_size = size;
}

static void mark_synced(struct file *file) {
  struct stat status;
  if (file->tracking == WRITES || fstat(file->fd, &status) != 0) {
    forget(file);
    return;
  }
  drop_pages(file);
  file->synced_size = status.st_size;
  if (file->tracking == MAPPED) save_mapped(file);
}

static void mark_all_synced(void) {
  for (struct file *file = files, *next; file; file = next) {
    next = file->next;
    mark_synced(file);
  }
}

/* The bytes from `start` on, without holes and preallocated space. */
static long count_data(int fd, off_t start) {
  long bytes = 0;
  for (off_t end = start; (start = lseek(fd, end, SEEK_DATA)) >= 0 && (end = lseek(fd, start, SEEK_HOLE)) > start;) bytes += end - start;
  return bytes;
}

/* Returns the number of bytes that were dropped or changed. */
static long restore(struct file *file, int fd, off_t size) {
  limit_size(file, size);
  long bytes = count_data(fd, file->synced_size);
  if (size > file->synced_size && ftruncate(fd, file->synced_size) != 0) bytes = 0;
  for (struct page *page = file->pages; page; page = page->next) {
    char current[PAGE];
    ssize_t length = pread(fd, current, PAGE, page->index * PAGE);
    long changed = 0;
    for (ssize_t at = 0; at < length; at++) changed += current[at] != page->data[at];
    if (changed > 0 && pwrite(fd, page->data, length, page->index * PAGE) == length) bytes += changed;
  }
  return bytes;
}

static void roll_back(void) {
  forget_unlinked();
  for (struct file *file = files; file; file = file->next) {
    char path[64];
    struct stat status;
    counts.exempt += file->tracking == EXEMPT;
    snprintf(path, sizeof path, "/proc/self/fd/%d", file->fd);
    int fd = is_undoable(file) && fstat(file->fd, &status) == 0 ? open(path, O_RDWR) : -1;
    if (fd < 0) continue;
    long bytes = restore(file, fd, status.st_size);
    counts.bytes += bytes;
    counts.files += bytes > 0;
    close(fd);
  }
}
