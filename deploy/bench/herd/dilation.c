/*
 * Slows down the clocks and the timed waits of a JVM on Linux, when LD_PRELOAD names it. CPU time stays real.
 * herd_system.py appends each change of the pace to the file that DILATION_FILE names.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>

#define SECOND 1000000000LL
#define FILE_BYTES 4096
#define LONGEST_WAIT_SECONDS 1e8
#define REAL(name) ({ static typeof(name) *found; found ? found : (found = dlsym(RTLD_NEXT, #name)); })

/* At the time `real`, the slow monotonic clock shows `slow`. From then on it is `factor` times slower. */
struct pace { int64_t real, slow; double factor; };
static const struct { _Atomic int64_t count; int64_t wall_offset; struct pace paces[]; } *shared;

__attribute__((constructor)) static void map_file(void) {
  const char *file = getenv("DILATION_FILE");
  if (!file || (shared = mmap(NULL, FILE_BYTES, PROT_READ, MAP_SHARED, open(file, O_RDONLY), 0)) == MAP_FAILED) abort();
}

static struct timespec split(int64_t nanos) { return (struct timespec){nanos / SECOND, nanos % SECOND}; }

static struct pace now(clockid_t clock) {
  struct timespec time;
  REAL(clock_gettime)(CLOCK_MONOTONIC, &time);
  int64_t real = time.tv_sec * SECOND + time.tv_nsec, offset = clock == CLOCK_REALTIME ? shared->wall_offset : 0;
  const struct pace *pace = &shared->paces[shared->count - 1];
  while (pace->real > real) pace--;
  int64_t slow = pace->slow + (int64_t)((real - pace->real) / pace->factor);
  return (struct pace){real + offset, slow + offset, pace->factor};
}

static struct timespec real_deadline(clockid_t clock, const struct timespec *slow) {
  struct pace at = now(clock);
  double seconds = (slow->tv_sec - at.slow / SECOND + (slow->tv_nsec - at.slow % SECOND) / 1e9) * at.factor;
  if (seconds > LONGEST_WAIT_SECONDS) seconds = LONGEST_WAIT_SECONDS;
  return split(at.real + (seconds > 0 ? (int64_t)(seconds * SECOND) : 0));
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  if (!shared || (clock != CLOCK_MONOTONIC && clock != CLOCK_REALTIME)) return REAL(clock_gettime)(clock, time);
  *time = split(now(clock).slow);
  return 0;
}

int gettimeofday(struct timeval *time, __attribute__((unused)) void *zone) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  TIMESPEC_TO_TIMEVAL(time, &exact);
  return 0;
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *lock, clockid_t clock,
                           const struct timespec *slow) {
  struct timespec real = real_deadline(clock, slow);
  return REAL(pthread_cond_clockwait)(condition, lock, clock, &real);
}

/* A condition does not tell its clock, but only the wall clock shows more than 30 years. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *slow) {
  return pthread_cond_clockwait(condition, lock, slow->tv_sec > 1e9 ? CLOCK_REALTIME : CLOCK_MONOTONIC, slow);
}

int epoll_wait(int poll, struct epoll_event *events, int most, int millis) {
  double real = millis > 0 ? millis * now(CLOCK_MONOTONIC).factor : millis;
  return REAL(epoll_wait)(poll, events, most, real < INT_MAX ? (int)real : INT_MAX);
}
