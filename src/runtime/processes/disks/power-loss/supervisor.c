/*
 * Usage: supervisor FOLDER COMMAND...
 *
 * Runs an unchanged server and observes its writes and syncs through seccomp user notifications (seccomp_unotify(2)),
 * which need no privileges, are inherited by child processes, and also work for static and Go programs.
 *
 * Any input on stdin triggers a power loss: the supervisor kills all its descendants, drops the unsynced writes in
 * FOLDER, prints a report to stderr and exits. Otherwise it exits with the status of the server.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "system-calls.h"

#if defined(__x86_64__)
#define NATIVE_ARCH AUDIT_ARCH_X86_64
#elif defined(__aarch64__) && !defined(__AARCH64EB__)
#define NATIVE_ARCH AUDIT_ARCH_AARCH64
#else
#error "only x86-64 and arm64 are supported"
#endif

/* Linux 5.19: a signal no longer interrupts a call that the supervisor is handling. */
#define WAIT_KILLABLE_RECV (1UL << 5)
/* Linux 6.6: the supervisor runs on the caller's core, which shortens the round trip. */
#define SET_SYNC_WAKE_UP _IOW('!', 4, __u64)

#define LOAD(field) ((struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field)))
#define JUMP(test, value, yes, no) ((struct sock_filter)BPF_JUMP(BPF_JMP | (test) | BPF_K, value, yes, no))
#define RETURN(action) ((struct sock_filter)BPF_STMT(BPF_RET | BPF_K, action))

static void die(const char *action) {
  fprintf(stderr, "quorate: power-loss: %s: %s\n", action, strerror(errno));
  _exit(127);
}

/* Returns the notification descriptor. */
static int install_filter(void) {
  struct sock_filter code[64], *next = code;
  *next++ = LOAD(arch);
  *next++ = JUMP(BPF_JEQ, NATIVE_ARCH, 1, 0);
  *next++ = RETURN(SECCOMP_RET_USER_NOTIF);
  *next++ = LOAD(nr);
  for (size_t index = 0; index < sizeof INTERCEPTED / sizeof *INTERCEPTED; index++) {
    *next++ = JUMP(BPF_JEQ, INTERCEPTED[index], 0, 1);
    *next++ = RETURN(SECCOMP_RET_USER_NOTIF);
  }
  /* Only a shared, writable mapping of a file is intercepted. */
  *next++ = JUMP(BPF_JEQ, SYS_mmap, 0, 6);
  *next++ = LOAD(args[2]);
  *next++ = JUMP(BPF_JSET, PROT_WRITE, 0, 4);
  *next++ = LOAD(args[3]);
  *next++ = JUMP(BPF_JSET, MAP_ANONYMOUS, 2, 0);
  *next++ = JUMP(BPF_JSET, MAP_SHARED, 0, 1);
  *next++ = RETURN(SECCOMP_RET_USER_NOTIF);
  *next++ = RETURN(SECCOMP_RET_ALLOW);
  struct sock_fprog program = {next - code, code};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) die("prctl");
  unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER;
  int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags | WAIT_KILLABLE_RECV, &program);
  if (listener < 0) listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
  if (listener < 0) die("seccomp user notifications are not available");
  return listener;
}

/* Sends `fd` over the socket, or receives a descriptor if `fd` is negative. Returns -1 on failure. */
static int transfer_descriptor(int channel, int fd) {
  char byte = 0;
  union {
    struct cmsghdr header;
    char space[CMSG_SPACE(sizeof fd)];
  } control = {{.cmsg_len = CMSG_LEN(sizeof fd), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS}};
  struct iovec data = {&byte, 1};
  struct msghdr message = {.msg_iov = &data, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
  memcpy(CMSG_DATA(&control.header), &fd, sizeof fd);
  if ((fd < 0 ? recvmsg(channel, &message, 0) : sendmsg(channel, &message, 0)) != 1) return -1;
  memcpy(&fd, CMSG_DATA(&control.header), sizeof fd);
  return fd;
}

static pid_t start_server(char **command, const sigset_t *signals, int *listener) {
  int channel[2], input[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, channel) != 0 || pipe2(input, O_CLOEXEC) != 0) die("pipe");
  pid_t server = fork();
  if (server < 0) die("fork");
  if (server == 0) {
    /* The server's input stays open and empty, as it does without the supervisor. */
    dup2(input[0], STDIN_FILENO);
    sigprocmask(SIG_UNBLOCK, signals, NULL);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (transfer_descriptor(channel[1], install_filter()) < 0) _exit(127);
    execvp(command[0], command);
    die(command[0]);
  }
  close(channel[1]);
  *listener = transfer_descriptor(channel[0], -1);
  if (*listener < 0) _exit(127);
  ioctl(*listener, SET_SYNC_WAKE_UP, 1UL);
  return server;
}

static void serve_call(int listener) {
  /* The padding is for later kernels, whose structures may be larger. */
  union {
    struct seccomp_notif value;
    char padding[512];
  } call;
  memset(&call, 0, sizeof call);
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) return;
  struct seccomp_notif_resp response = {.id = call.value.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  if (call.value.data.arch == NATIVE_ARCH) handle_call(&call.value, &response);
  else blind_spot = "the server makes 32-bit system calls";
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response) != 0 && errno == EINVAL) die("Linux 5.5 or newer is required");
}

static void kill_children(void) {
  DIR *processes = opendir("/proc");
  if (!processes) die("/proc");
  for (struct dirent *entry; (entry = readdir(processes));) {
    char text[512];
    int parent = 0;
    pid_t process = atoi(entry->d_name);
    snprintf(text, sizeof text, "/proc/%d/stat", process);
    int fd = process > 0 ? open(text, O_RDONLY) : -1;
    if (fd < 0) continue;
    ssize_t length = read(fd, text, sizeof text - 1);
    close(fd);
    text[length < 0 ? 0 : length] = 0;
    const char *name_end = strrchr(text, ')');
    if (name_end && sscanf(name_end, ") %*c %d", &parent) == 1 && parent == getpid()) kill(process, SIGKILL);
  }
  closedir(processes);
}

/*
 * The supervisor is a subreaper, so it inherits each orphan, even from another session. No call is served any more, so
 * a process that outlives its parent can neither write nor sync.
 */
static void kill_descendants(pid_t server) {
  if (server > 0) kill(server, SIGKILL);
  do {
    kill_children();
    while (waitpid(-1, NULL, WNOHANG | __WALL) > 0) continue;
  } while (waitpid(-1, NULL, WNOHANG | __WALL) >= 0 && usleep(1000) == 0);
}

static void lose_power(pid_t server) {
  kill_descendants(server);
  if (!blind_spot) roll_back();
  /* The server's last line may be incomplete. */
  fprintf(stderr, "\nquorate: power-loss: {\"writes\":%ld,\"files\":%ld,\"bytes\":%ld,\"exempt\":%ld,\"declined\":\"%s\"}\n",
          counts.writes, counts.files, counts.bytes, counts.exempt, blind_spot ? blind_spot : "");
  _exit(0);
}

/* Exits as the server did, if it has exited. */
static void reap(pid_t server, int signal_fd) {
  struct signalfd_siginfo info;
  int status;
  if (read(signal_fd, &info, sizeof info) < 0) return;
  for (pid_t child; (child = waitpid(-1, &status, WNOHANG | __WALL)) > 0;) {
    if (child != server) continue;
    kill_descendants(0);
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    if (WIFSIGNALED(status)) raise(WTERMSIG(status));
    _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
  }
}

int main(int count, char **words) {
  char self[32] = "";
  errno = EINVAL;
  if (count < 3 || !realpath(words[1], folder)) die("usage: supervisor FOLDER COMMAND...");
  errno = ESRCH;
  if (readlink("/proc/self", self, sizeof self - 1) < 0 || atoi(self) != getpid()) die("/proc belongs to another PID namespace");
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  sigprocmask(SIG_BLOCK, &signals, NULL);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  int listener;
  pid_t server = start_server(words + 2, &signals, &listener);
  struct rlimit descriptors;
  if (getrlimit(RLIMIT_NOFILE, &descriptors) == 0) {
    descriptors.rlim_cur = descriptors.rlim_max;
    setrlimit(RLIMIT_NOFILE, &descriptors);
  }
  struct pollfd events[] = {{STDIN_FILENO, POLLIN, 0}, {signalfd(-1, &signals, 0), POLLIN, 0}, {listener, POLLIN, 0}};
  for (;;) {
    char byte;
    if (poll(events, 3, -1) < 0) continue;
    if (events[0].revents && read(STDIN_FILENO, &byte, 1) == 1) lose_power(server);
    if (events[0].revents) events[0].fd = -1;
    if (events[1].revents) reap(server, events[1].fd);
    if (events[2].revents & POLLIN) serve_call(listener);
    else if (events[2].revents) events[2].fd = -1;
  }
}
