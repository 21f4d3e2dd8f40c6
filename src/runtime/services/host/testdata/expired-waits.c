/* Prints each wait that blocks more often than its virtual timer requires. */
#define _GNU_SOURCE
#include <linux/futex.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define ROUNDS 40

static long blocked(void) {
  struct rusage usage;
  getrusage(RUSAGE_THREAD, &usage);
  return usage.ru_nvcsw;
}

/* The margin allows for page faults. */
#define CHECK(timers, ...) { \
  long before = blocked(); \
  for (int round = 0; round < ROUNDS; round++) __VA_ARGS__; \
  if (blocked() - before > timers * ROUNDS + ROUNDS / 2) puts(#__VA_ARGS__); \
}

int main(void) {
  int word = 0;
  struct timespec past;
  clock_gettime(CLOCK_MONOTONIC, &past);

  CHECK(1, usleep(100));
  CHECK(1, syscall(SYS_futex, &word, FUTEX_WAIT, 0, &(struct timespec){1, 0}));
  CHECK(0, syscall(SYS_futex, &word, FUTEX_WAIT, 0, &(struct timespec){0, 0}));
  CHECK(0, usleep(0));
  CHECK(0, clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &past, NULL));
  puts("done");
}
