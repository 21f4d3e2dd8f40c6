/*
 * Decides when an intercepted call runs. Calls on the data folder run one at a time, so the trace has their true order.
 * Holding a call is indistinguishable from a slow disk, so it cannot break a correct program.
 */
#include <linux/audit.h>
#include <signal.h>
#include <stddef.h>
#include <sys/ptrace.h>
#include <sys/user.h>
#include <sys/wait.h>

#include "system-calls.h"

#if defined(__x86_64__)
#define NATIVE_ARCH AUDIT_ARCH_X86_64
#elif defined(__aarch64__) && !defined(__AARCH64EB__)
#define NATIVE_ARCH AUDIT_ARCH_AARCH64
#else
#error "only x86-64 and arm64 are supported"
#endif

#define GET_SYSCALL_INFO 0x420e
#define ARM_SYSTEM_CALL 0x404
#define NO_SUCH_CALL 9999
/* An early acknowledgment needs this long to reach the harness. */
#define SLOW_SYNC_MS 25
/* Later syncs are fast, so that the run still reaches compactions. */
#define SLOW_SYNCS_MAX 40

/* The layout of struct ptrace_syscall_info. `value` is the number on entry, and the result on exit. */
struct call_info {
  uint32_t operation, arch;
  uint64_t instruction, stack;
  int64_t value;
  uint64_t args[6];
};

/* The values are the commands on stdin; see SUPERVISOR_COMMANDS. */
static enum { NORMAL, SLOW_SYNCS = 'd', HOLD_SYNCS = 's', AWAIT_RENAME = 'r', POWER_OFF = 'p' } mode = NORMAL;
static struct call *calls;

static long trace(long request, pid_t thread, long address, long data) { return syscall(SYS_ptrace, request, thread, address, data); }

static void replace_call(pid_t thread, int number) {
#ifdef __x86_64__
  trace(PTRACE_POKEUSER, thread, offsetof(struct user_regs_struct, orig_rax), number);
#else
  trace(PTRACE_SETREGSET, thread, ARM_SYSTEM_CALL, (long)&(struct iovec){&number, sizeof number});
#endif
}

/* The link to the thread's call, or the end of the queue. */
static struct call **find_call(pid_t thread) {
  struct call **link = &calls;
  while (*link && (*link)->thread != thread) link = &(*link)->next;
  return link;
}

static void forget_call(pid_t thread) {
  struct call **link = find_call(thread), *call = *link;
  if (!call) return;
  *link = call->next;
  if (call->own_fd >= 0) close(call->own_fd);
  free(call);
}

/* A splice may wait for another thread, so it does not exclude other calls. */
static bool is_busy(void) {
  for (struct call *call = calls; call; call = call->next) {
    if (call->is_running && call->number != SYS_splice) return true;
  }
  return false;
}

static void report_moment(void) {
  static bool is_reported;
  /* The server's last line may be incomplete. */
  if (!is_reported) fprintf(stderr, "\nquorate: power-loss: holding syncs\n");
  is_reported = true;
}

/* io_uring would bypass the filter. Programs fall back to ordinary calls, as they do under Docker's default profile. */
static void refuse_io_uring(pid_t thread) {
  static bool is_reported;
  if (!is_reported) fprintf(stderr, "quorate: io_uring is disabled, because power-loss cannot observe it\n");
  is_reported = true;
  replace_call(thread, NO_SUCH_CALL);
}

static void enter_call(pid_t thread, const struct call_info *info) {
  struct call *call = *find_call(thread) = calloc(1, sizeof *call);
  if (!call) die("calloc");
  call->thread = thread;
  call->number = info->value;
  call->own_fd = -1;
  call->entered_ms = now_ms();
  memcpy(call->args, info->args, sizeof call->args);
  if (info->arch != NATIVE_ARCH) blind("the program makes 32-bit system calls");
  else if (call->number == IO_URING_SETUP) refuse_io_uring(thread);
  else if ((call->action = decode(call)) != IGNORED) return;
  forget_call(thread);
  trace(PTRACE_CONT, thread, 0, 0);
}

static void leave_call(pid_t thread, long result) {
  struct call *call = *find_call(thread);
  if (call && result >= 0) {
    record(call, result);
    if (mode == AWAIT_RENAME && (call->action == RENAMES || call->action == UNLINKS)) {
      mode = HOLD_SYNCS;
      report_moment();
    }
  }
  forget_call(thread);
  trace(PTRACE_CONT, thread, 0, 0);
}

/* Returns the milliseconds until a delayed call is due, or -1. */
static int run_due_calls(void) {
  static int slow_syncs;
  int timeout_ms = -1;
  for (struct call *call = calls; call && mode != POWER_OFF && !is_busy(); call = call->next) {
    int delay_ms = call->is_sync && mode == SLOW_SYNCS ? call->entered_ms + SLOW_SYNC_MS - now_ms() : 0;
    bool is_held = call->is_sync && mode == HOLD_SYNCS;
    if (is_held) report_moment();
    if (delay_ms > 0 && timeout_ms < 0) timeout_ms = delay_ms;
    if (call->is_running || is_held || delay_ms > 0) continue;
    /* The calls that ran in the meantime may have changed the meaning of a path. */
    if (call->action >= OPENS && call->action <= RENAMES) call->action = decode(call);
    if (call->action == SUBMITS) record_submit(call);
    /* The trace decides what is durable, so a call that returns 0 replaces the flush. */
    if (call->action == SYNCS || call->action == SYNCS_ALL) replace_call(call->thread, SYS_munlockall);
    if (call->is_sync && mode == SLOW_SYNCS && ++slow_syncs == SLOW_SYNCS_MAX) mode = NORMAL;
    call->is_running = true;
    trace(PTRACE_SYSCALL, call->thread, 0, 0);
  }
  return timeout_ms;
}

static void handle_stop(pid_t thread, int status) {
  int signal = WSTOPSIG(status), event = status >> 16;
  struct call_info info;
  if (event == PTRACE_EVENT_SECCOMP || signal == (SIGTRAP | 0x80)) {
    if (trace(GET_SYSCALL_INFO, thread, sizeof info, (long)&info) < 0) {
      if (errno != ESRCH) die("Linux 5.5 or newer is required");
    } else if (event) enter_call(thread, &info);
    else leave_call(thread, info.value);
    return;
  }
  /* The thread that calls exec takes over the id of the main thread. */
  if (event == PTRACE_EVENT_EXEC) forget_call(thread);
  bool is_paused = event == PTRACE_EVENT_STOP && signal != SIGTRAP;
  trace(is_paused ? PTRACE_LISTEN : PTRACE_CONT, thread, 0, event ? 0 : signal);
}
