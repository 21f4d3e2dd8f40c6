/*
 * Accesses a stopped process, and asks quorate about its call. supervisor-channel.ts describes the messages.
 * Each handler returns the result of the call, or PROCEED to let the kernel execute it.
 */
#define PROCEED LONG_MIN
#define ANSWERED (LONG_MIN + 1)
#define CHANNEL 3
#define PATH_BYTES (2 * PATH_MAX)

static int listener;
static struct seccomp_notif call;
static struct { char action; int number; size_t size; char data[PATH_BYTES + 1]; } decision;

static ssize_t read_memory(uintptr_t address, void *buffer, size_t size) {
  return process_vm_readv(call.pid, &(struct iovec){buffer, size}, 1, &(struct iovec){(void *)address, size}, 1, 0);
}

static long write_memory(uintptr_t address, const void *buffer, size_t size) {
  ssize_t count = process_vm_writev(call.pid, &(struct iovec){(void *)buffer, size}, 1, &(struct iovec){(void *)address, size}, 1, 0);
  return count == (ssize_t)size ? count : -EFAULT;
}

static int hex_value(char digit) { return digit <= '9' ? digit - '0' : digit - 'a' + 10; }

static char *append_hex(char *end, const unsigned char *bytes, size_t size) {
  *end++ = ' ';
  for (size_t index = 0; index < size; index++) end += sprintf(end, "%02x", bytes[index]);
  return end;
}

/* Without an answer, the call fails. */
static long ask(const char *operation, long number, const void *first, size_t first_size, const void *second, size_t second_size) {
  static char line[5 * PATH_BYTES];
  char *end = line + sprintf(line, "%s %u %ld", operation, call.pid, number);
  end = append_hex(append_hex(end, first, first_size), second, second_size);
  *end++ = '\n';
  decision.action = 0;
  if (write(CHANNEL, line, end - line) != end - line) return -EPERM;
  size_t length = 0;
  do {
    ssize_t count = read(CHANNEL, line + length, sizeof line - length);
    if (count <= 0) return -EPERM;
    length += count;
  } while (line[length - 1] != '\n');
  line[length] = 0;
  int start = length;
  sscanf(line, "%c %d %n", &decision.action, &decision.number, &start);
  decision.size = MIN((length - start) / 2, PATH_BYTES);
  for (size_t index = 0; index < decision.size; index++)
    decision.data[index] = hex_value(line[start + 2 * index]) << 4 | hex_value(line[start + 2 * index + 1]);
  decision.data[decision.size] = 0;
  return decision.action == 'p' ? PROCEED : decision.number;
}

static long on_unreadable(void) { return errno == EPERM ? ask("uninspectable", 0, "", 0, "", 0) : -EFAULT; }

/* Moves `file` into the process, as the descriptor `target` unless that is negative. */
static long inject(int file, int target, int flags) {
  if (file < 0) return -errno;
  struct seccomp_notif_addfd request = {call.id, target < 0 ? 0 : SECCOMP_ADDFD_FLAG_SETFD, file, target < 0 ? 0 : target, flags & O_CLOEXEC};
  long result = ioctl(listener, SECCOMP_IOCTL_NOTIF_ADDFD, &request);
  if (result < 0) result = -errno;
  close(file);
  return result;
}

static const char *descriptor_path(const char *folder, int descriptor) {
  static char path[64];
  sprintf(path, "/proc/%u/%s/%d", call.pid, folder, descriptor);
  return path;
}

/* Returns the first number of a /proc file that matches `format`, or 0. */
static unsigned long read_proc_field(const char *path, const char *format) {
  char line[256];
  unsigned long value = 0;
  FILE *file = fopen(path, "r");
  if (!file) return 0;
  while (fgets(line, sizeof line, file) && sscanf(line, format, &value) != 1) continue;
  fclose(file);
  return value;
}

static void respond(long result) {
  struct seccomp_notif_resp response = {.id = call.id};
  if (result == PROCEED) response.flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
  else if (result < 0) response.error = result;
  else response.val = result;
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
}
