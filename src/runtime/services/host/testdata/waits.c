/* Waits for 100 s in each way that preload.c wraps, and prints the name of each that takes another time. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static const struct timespec DELAY = {100, 0};

static struct timespec *after_delay(clockid_t id) {
  static struct timespec time;
  clock_gettime(id, &time);
  time.tv_sec += DELAY.tv_sec;
  return &time;
}

static long nanoseconds(clockid_t id) {
  struct timespec time;
  clock_gettime(id, &time);
  return time.tv_sec * 1000000000L + time.tv_nsec;
}

static void report(const char *name, long ns) {
  if (ns < 100000000000L || ns > 100002000000L) printf("%s took %ld ns\n", name, ns);
}

#define CHECK(...) { \
  long wall = nanoseconds(CLOCK_REALTIME), monotonic = nanoseconds(CLOCK_MONOTONIC); \
  __VA_ARGS__; \
  report(#__VA_ARGS__, nanoseconds(CLOCK_REALTIME) - wall); \
  report(#__VA_ARGS__, nanoseconds(CLOCK_MONOTONIC) - monotonic); \
}

static void ignore(int number) { (void)number; }

int main(void) {
  int set = epoll_create1(0), timer = timerfd_create(CLOCK_REALTIME, 0), word = 0;
  long ticks;
  struct epoll_event event;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  sem_t semaphore;
  sem_init(&semaphore, 0, 0);
  pthread_mutex_lock(&mutex);
  signal(SIGALRM, ignore);

  CHECK(sleep(100));
  CHECK(for (int count = 0; count < 200; count++) usleep(500000));
  CHECK(clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, after_delay(CLOCK_MONOTONIC), NULL));
  CHECK(poll(NULL, 0, 100000));
  CHECK(ppoll(NULL, 0, &DELAY, NULL));
  CHECK(select(0, NULL, NULL, NULL, &(struct timeval){100, 0}));
  CHECK(epoll_wait(set, &event, 1, 100000));
  CHECK(epoll_pwait(set, &event, 1, 100000, NULL));
  CHECK(pthread_cond_timedwait(&condition, &mutex, after_delay(CLOCK_REALTIME)));
  CHECK(sem_timedwait(&semaphore, after_delay(CLOCK_REALTIME)));
  CHECK(syscall(SYS_futex, &word, FUTEX_WAIT, 0, &DELAY));
  CHECK(alarm(100); sleep(200));
  CHECK(alarm(50); sleep(2 * alarm(0)));
  CHECK(timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){{0, 0}, *after_delay(CLOCK_REALTIME)}, NULL); read(timer, &ticks, 8));
  CHECK(timerfd_settime(timer, 0, &(struct itimerspec){{60, 0}, {40, 0}}, NULL); read(timer, &ticks, 8); read(timer, &ticks, 8));
  CHECK(close(timer); poll(&(struct pollfd){timerfd_create(CLOCK_MONOTONIC, 0), POLLIN, 0}, 1, 100000));
  puts("done");
}
