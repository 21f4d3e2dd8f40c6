/*
 * A spin lock alternates between sched_yield and brief sleeps. The clock moves only when all threads are idle, so a
 * thread that yields until a sleeper continues would spin forever. A yield therefore ends the brief sleeps of its process.
 */
#include <sched.h>

static int yields, brief_sleepers;

int sched_yield(void) {
  if (__atomic_load_n(&brief_sleepers, __ATOMIC_SEQ_CST) > 0) {
    __atomic_add_fetch(&yields, 1, __ATOMIC_SEQ_CST);
    system_call(SYS_futex, (long)&yields, FUTEX_WAKE_PRIVATE, INT32_MAX, 0, 0, 0);
  }
  return system_call(SYS_sched_yield, 0, 0, 0, 0, 0, 0);
}

/* Returns 0, or -1 after a signal of the application. */
static int sleep_briefly(int64_t deadline) {
  int seen = __atomic_load_n(&yields, __ATOMIC_SEQ_CST);
  __atomic_add_fetch(&brief_sleepers, 1, __ATOMIC_SEQ_CST);
  long result = WAIT(deadline, &ZERO, &distant, &ZERO, wait_on_futex(&yields, FUTEX_WAIT_PRIVATE, seen, limit, 0));
  __atomic_sub_fetch(&brief_sleepers, 1, __ATOMIC_SEQ_CST);
  return result < 0 && errno == EINTR ? -1 : 0;
}
