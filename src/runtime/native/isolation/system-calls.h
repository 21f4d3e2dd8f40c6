/*
 * Decodes a stopped system call, asks quorate, and applies its decision. supervisor-channel.ts describes the messages.
 * Each handler returns the result of the call, or PROCEED to let the kernel execute it.
 */
#define PROCEED LONG_MIN
#define CHANNEL 3
#define PATH_BYTES (PATH_MAX + 64)
#define DNS_QUERY_BYTES 512
/* SQLite locks this byte when a write transaction begins. */
#define SQLITE_RESERVED_BYTE 0x40000001

static int listener;
/* This folder has an entry for the base name of each file whose reads quorate needs to see. */
static int watched_names = -1;
static struct seccomp_notif call;
static struct { char action; int number; char path[PATH_MAX]; } decision;

static ssize_t read_memory(uintptr_t address, void *buffer, size_t size) {
  return process_vm_readv(call.pid, &(struct iovec){buffer, size}, 1, &(struct iovec){(void *)address, size}, 1, 0);
}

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
  sscanf(line, "%c %d %4095[^\n]", &decision.action, &decision.number, decision.path);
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
static unsigned read_proc_field(const char *path, const char *format) {
  char line[256];
  unsigned value = 0;
  FILE *file = fopen(path, "r");
  if (!file) return 0;
  while (fgets(line, sizeof line, file) && sscanf(line, format, &value) != 1) continue;
  fclose(file);
  return value;
}

/* Duplicates a descriptor of the process. Returns -1 in a container that forbids pidfd_getfd. */
static int duplicate_descriptor(int descriptor) {
  char path[64];
  sprintf(path, "/proc/%u/status", call.pid);
  int process = syscall(__NR_pidfd_open, read_proc_field(path, "Tgid: %u"), 0);
  if (process < 0) return -1;
  int file = syscall(__NR_pidfd_getfd, process, descriptor, 0);
  close(process);
  return file;
}

/* Connects a socket to a loopback port instead. If the socket has to be replaced, it loses its options and epoll registrations. */
static long redirect_socket(int descriptor, const char *protocol, int port) {
  int is_udp = strncmp(protocol, "UDP", 3) == 0, is_ipv6 = strstr(protocol, "v6") != NULL;
  unsigned flags = read_proc_field(descriptor_path("fdinfo", descriptor), "flags: %o");
  int original = is_udp ? -1 : duplicate_descriptor(descriptor);
  int file = original >= 0 ? original : socket(is_ipv6 ? AF_INET6 : AF_INET, (is_udp ? SOCK_DGRAM : SOCK_STREAM) | (flags & O_NONBLOCK), 0);
  struct sockaddr_in ipv4 = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  struct sockaddr_in6 mapped = {.sin6_family = AF_INET6, .sin6_port = htons(port), .sin6_addr.s6_addr = {[10] = 255, 255, 127, 0, 0, 1}};
  setsockopt(file, IPPROTO_IPV6, IPV6_V6ONLY, &(int){0}, sizeof(int));
  /* Nagle's algorithm would delay data while the process looks idle. */
  setsockopt(file, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  int status = is_ipv6 ? connect(file, (struct sockaddr *)&mapped, sizeof mapped) : connect(file, (struct sockaddr *)&ipv4, sizeof ipv4);
  long result = status < 0 ? -errno : 0;
  if (original < 0) return inject(file, descriptor, flags) < 0 ? -EBADF : result;
  close(file);
  return result;
}

static long on_address(const char *operation, uintptr_t pointer, socklen_t length, uintptr_t payload, size_t payload_size) {
  struct sockaddr_storage address = {0};
  char protocol[32] = "", head[DNS_QUERY_BYTES];
  if (!pointer || !length) return PROCEED;
  length = MIN(length, sizeof address);
  if (read_memory(pointer, &address, length) < 0) return on_unreadable();
  /* Netlink reaches only the kernel, and connecting to AF_UNSPEC disconnects. */
  if (address.ss_family == AF_NETLINK || (address.ss_family == AF_UNSPEC && call.data.nr == __NR_connect)) return PROCEED;
  int descriptor = call.data.args[0];
  getxattr(descriptor_path("fd", descriptor), "system.sockprotoname", protocol, sizeof protocol - 1);
  ssize_t head_size = read_memory(payload, head, MIN(payload_size, sizeof head));
  long result = ask(operation, strncmp(protocol, "UDP", 3) == 0, &address, length, head, MAX(head_size, 0));
  return decision.action == 's' ? redirect_socket(descriptor, protocol, decision.number) : result;
}

/* Moves a TCP listener from a port that is fixed in the source. Both IP families have the port at the same offset. */
static long on_bind(int descriptor, uintptr_t pointer, socklen_t length) {
  struct sockaddr_in6 address = {0};
  char protocol[32] = "";
  length = MIN(length, sizeof address);
  getxattr(descriptor_path("fd", descriptor), "system.sockprotoname", protocol, sizeof protocol - 1);
  if (!strstr(protocol, "TCP") || read_memory(pointer, &address, length) < 0 || !address.sin6_port) return PROCEED;
  long result = ask("bind", 0, &address, length, "", 0);
  if (decision.action != 's') return result;
  unsigned flags = read_proc_field(descriptor_path("fdinfo", descriptor), "flags: %o");
  int original = duplicate_descriptor(descriptor);
  int file = original >= 0 ? original : socket(address.sin6_family, SOCK_STREAM | (flags & O_NONBLOCK), 0);
  setsockopt(file, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  /* A replacement lacks IPV6_V6ONLY, and must not collide with the IPv4 listener of the same process. */
  if (original < 0) setsockopt(file, SOL_SOCKET, SO_REUSEPORT, &(int){1}, sizeof(int));
  address.sin6_port = htons(decision.number);
  result = bind(file, (struct sockaddr *)&address, length) < 0 ? -errno : 0;
  if (original < 0) return inject(file, descriptor, flags) < 0 ? -EBADF : result;
  close(file);
  return result;
}

static long on_messages(uintptr_t messages, unsigned count) {
  long result = PROCEED;
  for (unsigned index = 0; index < count && result == PROCEED; index++) {
    struct msghdr message;
    struct iovec payload = {0};
    if (read_memory(messages + index * sizeof(struct mmsghdr), &message, sizeof message) < 0) return on_unreadable();
    if (message.msg_name) read_memory((uintptr_t)message.msg_iov, &payload, sizeof payload);
    result = on_address("send", (uintptr_t)message.msg_name, message.msg_namelen, (uintptr_t)payload.iov_base, payload.iov_len);
  }
  return result;
}

/* Reads a path argument, and makes it absolute through /proc. Returns 0 on failure. */
static int read_path(int folder, uintptr_t pointer, char *path) {
  char name[PATH_MAX];
  ssize_t length = read_memory(pointer, name, sizeof name - 1);
  if (length < 0) return 0;
  name[length] = 0;
  if (name[0] == '/') strcpy(path, name);
  else if (folder == AT_FDCWD) sprintf(path, "/proc/%u/cwd/%s", call.pid, name);
  else sprintf(path, "%s/%s", descriptor_path("fd", folder), name);
  return 1;
}

static long on_examine(int folder, uintptr_t pointer, int is_open) {
  char path[PATH_BYTES], first;
  /* With an empty path, the call examines a file that is already open. */
  if (traces_files && read_memory(pointer, &first, 1) == 1 && first && read_path(folder, pointer, path)) ask("examine", is_open, path, strlen(path), "", 0);
  return PROCEED;
}

static int is_watched(const char *name) { return traces_files || strstr(name, ".env") || faccessat(watched_names, name, F_OK, 0) == 0; }

static long on_open(int folder, uintptr_t pointer, int flags) {
  char path[PATH_BYTES];
  int is_read = !(flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC));
  if (flags & (O_DIRECTORY | O_PATH)) return on_examine(folder, pointer, 1);
  if (!read_path(folder, pointer, path)) return is_read ? PROCEED : on_unreadable();
  if (is_read && !is_watched(strrchr(path, '/') + 1)) return PROCEED;
  long result = ask("open", flags, path, strlen(path), "", 0);
  return decision.action == 'o' ? inject(open(decision.path, flags & ~O_EXCL, 0600), -1, flags) : result;
}

static long on_path(const char *operation, int folder, uintptr_t pointer, long number) {
  char path[PATH_BYTES];
  return read_path(folder, pointer, path) ? ask(operation, number, path, strlen(path), "", 0) : on_unreadable();
}

static long on_paths(const char *operation, int from_folder, uintptr_t from_pointer, int to_folder, uintptr_t to_pointer, int flags) {
  char from[PATH_BYTES], to[PATH_BYTES];
  if (!read_path(from_folder, from_pointer, from) || !read_path(to_folder, to_pointer, to)) return on_unreadable();
  return ask(operation, flags, from, strlen(from), to, strlen(to));
}

static long on_lock(int descriptor, uintptr_t pointer) {
  struct flock lock;
  if (read_memory(pointer, &lock, sizeof lock) < 0 || lock.l_type != F_WRLCK || lock.l_start != SQLITE_RESERVED_BYTE) return PROCEED;
  const char *path = descriptor_path("fd", descriptor);
  return ask("sqlite-write", 0, path, strlen(path), "", 0);
}

static long on_call(void) {
  const __u64 *args = call.data.args;
  uint64_t flags;
  switch (call.data.nr) {
    case __NR_connect: return on_address("connect", args[1], args[2], 0, 0);
    case __NR_bind: return on_bind(args[0], args[1], args[2]);
    case __NR_sendto: return on_address("send", args[4], args[5], args[1], args[2]);
    case __NR_sendmsg: return on_messages(args[1], 1);
    case __NR_sendmmsg: return on_messages(args[1], args[2]);
    case __NR_openat: return on_open(args[0], args[1], args[2]);
    case __NR_openat2: return read_memory(args[2], &flags, sizeof flags) < 0 ? on_unreadable() : on_open(args[0], args[1], flags);
    case __NR_truncate: return on_path("truncate", AT_FDCWD, args[0], args[1]);
    case __NR_unlinkat: return on_path("unlink", args[0], args[1], 0);
    case __NR_renameat: return on_paths("rename", args[0], args[1], args[2], args[3], 0);
    case __NR_renameat2: return on_paths("rename", args[0], args[1], args[2], args[3], args[4]);
    case __NR_mkdirat: return on_path("create", args[0], args[1], 0);
    case __NR_symlinkat: return on_path("create", args[1], args[2], 0);
    case __NR_linkat: return on_paths("link", args[0], args[1], args[2], args[3], 0);
    case __NR_fcntl: return on_lock(args[0], args[2]);
    case __NR_newfstatat:
    case __NR_statx:
    case __NR_faccessat:
    case __NR_faccessat2: return on_examine(args[0], args[1], 0);
#ifdef __x86_64__
    case __NR_stat:
    case __NR_lstat:
    case __NR_access: return on_examine(AT_FDCWD, args[0], 0);
    case __NR_open: return on_open(AT_FDCWD, args[0], args[1]);
    case __NR_creat: return on_open(AT_FDCWD, args[0], O_WRONLY | O_CREAT | O_TRUNC);
    case __NR_unlink: return on_path("unlink", AT_FDCWD, args[0], 0);
    case __NR_rename: return on_paths("rename", AT_FDCWD, args[0], AT_FDCWD, args[1], 0);
    case __NR_mkdir: return on_path("create", AT_FDCWD, args[0], 0);
    case __NR_link: return on_paths("link", AT_FDCWD, args[0], AT_FDCWD, args[1], 0);
    case __NR_symlink: return on_path("create", AT_FDCWD, args[1], 0);
#endif
    default: return -ENOSYS;
  }
}
