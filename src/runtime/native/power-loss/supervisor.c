/*
 * Usage: supervisor FOLDER TRACE [OUTPUT COMMAND...]
 *
 * Runs an unchanged program, and appends its operations on FOLDER to TRACE. A seccomp filter selects the system calls,
 * and ptrace observes their results. Both need no privileges, are inherited by child processes, and also work for static
 * and Go programs. Unless OUTPUT is "-", the program's stdout goes to that file, whose size each event records.
 *
 * Each letter on stdin sets the mode of scheduler.h. The supervisor exits with the status of the program, or with 0
 * after a power loss. Without a command, it writes a snapshot of FOLDER.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>

#include "scheduler.h"

#define CLONE_FILE 0x40049409 /* FICLONE */
#define TRACE_OPTIONS \
  (PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC | PTRACE_O_EXITKILL)

#define LOAD(field) ((struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field)))
#define JUMP(test, value, yes, no) ((struct sock_filter)BPF_JUMP(BPF_JMP | (test) | BPF_K, value, yes, no))
#define RETURN(action) ((struct sock_filter)BPF_STMT(BPF_RET | BPF_K, action))

static struct sock_filter *filter_argument(struct sock_filter *next, int number, struct sock_filter load, int test, unsigned value, unsigned action) {
  *next++ = JUMP(BPF_JEQ, number, 0, 4);
  *next++ = load;
  *next++ = JUMP(test, value, 0, 1);
  *next++ = RETURN(action);
  *next++ = RETURN(SECCOMP_RET_ALLOW);
  return next;
}

static void install_filter(void) {
  struct sock_filter code[128], *next = code;
  *next++ = LOAD(arch);
  *next++ = JUMP(BPF_JEQ, NATIVE_ARCH, 1, 0);
  *next++ = RETURN(SECCOMP_RET_TRACE);
  *next++ = LOAD(nr);
  for (size_t index = 0; index < sizeof INTERCEPTED / sizeof *INTERCEPTED; index++) {
    *next++ = JUMP(BPF_JEQ, INTERCEPTED[index], 0, 1);
    *next++ = RETURN(SECCOMP_RET_TRACE);
  }
  next = filter_argument(next, SYS_openat, LOAD(args[2]), BPF_JSET, CHANGING_OPEN_FLAGS, SECCOMP_RET_TRACE);
#ifdef SYS_open
  next = filter_argument(next, SYS_open, LOAD(args[1]), BPF_JSET, CHANGING_OPEN_FLAGS, SECCOMP_RET_TRACE);
#endif
  /* As on ext4, a reflink fails, and the program copies the data. */
  next = filter_argument(next, SYS_ioctl, LOAD(args[1]), BPF_JEQ, CLONE_FILE, SECCOMP_RET_ERRNO | EOPNOTSUPP);
  /* Only a shared, writable mapping of a file is intercepted. */
  *next++ = JUMP(BPF_JEQ, SYS_mmap, 0, 6);
  *next++ = LOAD(args[2]);
  *next++ = JUMP(BPF_JSET, PROT_WRITE, 0, 4);
  *next++ = LOAD(args[3]);
  *next++ = JUMP(BPF_JSET, MAP_ANONYMOUS, 2, 0);
  *next++ = JUMP(BPF_JSET, MAP_SHARED, 0, 1);
  *next++ = RETURN(SECCOMP_RET_TRACE);
  *next++ = RETURN(SECCOMP_RET_ALLOW);
  struct sock_fprog program = {next - code, code};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) die("seccomp");
}

static pid_t start_server(char **command, const sigset_t *signals) {
  int input[2];
  char byte = 0;
  if (pipe2(input, O_CLOEXEC) != 0) die("pipe");
  pid_t server = fork();
  if (server < 0) die("fork");
  if (server == 0) {
    close(input[1]);
    dup2(input[0], STDIN_FILENO);
    if (output_fd >= 0) dup2(output_fd, STDOUT_FILENO);
    sigprocmask(SIG_UNBLOCK, signals, NULL);
    /* The byte says that the tracer is attached. */
    if (read(STDIN_FILENO, &byte, 1) != 1) _exit(127);
    install_filter();
    execvp(command[0], command);
    die(command[0]);
  }
  if (trace(PTRACE_SEIZE, server, 0, TRACE_OPTIONS) != 0 || write(input[1], &byte, 1) != 1) die("ptrace");
  /* A server's input stays open and empty, as it does without the supervisor. */
  if (output_fd >= 0) close(input[1]);
  return server;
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

/* Completes the trace, and exits with the wait status. */
static void finish(pid_t server, int status) {
  kill_descendants(server);
  scan_all_mapped();
  emit_text(END, 0, 0, 0, "");
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  if (WIFSIGNALED(status)) raise(WTERMSIG(status));
  _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

static void supervise(pid_t server, int signal_fd) {
  struct pollfd events[] = {{STDIN_FILENO, POLLIN, 0}, {signal_fd, POLLIN, 0}};
  for (;;) {
    struct signalfd_siginfo info;
    char command = '\n';
    int status;
    pid_t thread = waitpid(-1, &status, WNOHANG | __WALL);
    if (thread > 0 && WIFSTOPPED(status)) handle_stop(thread, status);
    else if (thread == server) finish(0, status);
    else if (thread > 0) forget_call(thread);
    if (mode == POWER_OFF && !is_busy()) finish(server, 0);
    int timeout_ms = run_due_calls();
    if (poll(events, 2, thread > 0 ? 0 : timeout_ms) <= 0) continue;
    if (events[0].revents && read(STDIN_FILENO, &command, 1) != 1) events[0].fd = -1;
    if (command != '\n') mode = command;
    if (events[1].revents && read(signal_fd, &info, sizeof info) < 0) die("signalfd");
  }
}

static int open_for_append(const char *path) {
  int fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0) die(path);
  return fd;
}

int main(int count, char **words) {
  char self[32] = "";
  errno = EINVAL;
  if (count < 3 || count == 4 || !realpath(words[1], folder)) die("usage: supervisor FOLDER TRACE [OUTPUT COMMAND...]");
  trace_fd = open_for_append(words[2]);
  if (count == 3) {
    if (nftw(folder, emit_snapshot_entry, 64, FTW_PHYS) == 0) emit_text(END, 0, 0, 0, "");
    return 0;
  }
  if (strcmp(words[3], "-") != 0) output_fd = open_for_append(words[3]);
  errno = ESRCH;
  if (readlink("/proc/self", self, sizeof self - 1) < 0 || atoi(self) != getpid()) die("/proc belongs to another PID namespace");
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  sigprocmask(SIG_BLOCK, &signals, NULL);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  pid_t server = start_server(words + 4, &signals);
  struct rlimit descriptors;
  if (getrlimit(RLIMIT_NOFILE, &descriptors) == 0) {
    descriptors.rlim_cur = descriptors.rlim_max;
    setrlimit(RLIMIT_NOFILE, &descriptors);
  }
  supervise(server, signalfd(-1, &signals, 0));
}
