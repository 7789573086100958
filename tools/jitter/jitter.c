/*
 * Holds up threads at random where they hand work to each other, as a busy machine does now and
 * then. A test that relies on the usual order of two threads then fails often instead of rarely.
 * tools/jitter/with-jitter builds this library and loads it into a command. Needs Linux with glibc.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

/* The chance of a delay at each handover. */
constexpr int ONE_IN = 5;
/* A delay is this time, doubled up to DOUBLINGS times. */
constexpr int SHORTEST_MICROS = 500;
constexpr int DOUBLINGS = 8;
/* After a delay, the thread runs undisturbed this many times as long. */
constexpr int CALM_FACTOR = 3;

/* Declares `real`, the function of the C library that this one replaces. */
#define FIND_REAL(name)          \
  static typeof(name) *real; \
  if (!real) real = dlsym(RTLD_NEXT, #name)

/* Sleeps by chance. A mutex, if one is given, is released for that time. */
static void maybe_delay(pthread_mutex_t *held) {
  static thread_local unsigned seed;
  static thread_local int64_t calm_until_micros;
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  int64_t now_micros = now.tv_sec * INT64_C(1000000) + now.tv_nsec / 1000;
  if (seed == 0) seed = now.tv_nsec;
  if (now_micros < calm_until_micros || rand_r(&seed) % ONE_IN != 0) return;

  int micros = SHORTEST_MICROS << rand_r(&seed) % (DOUBLINGS + 1);
  calm_until_micros = now_micros + micros * (1 + CALM_FACTOR);
  int error = errno;
  if (held) pthread_mutex_unlock(held);
  usleep(micros);
  if (held) pthread_mutex_lock(held);
  errno = error;
}

int pthread_cond_signal(pthread_cond_t *condition) {
  FIND_REAL(pthread_cond_signal);
  int result = real(condition);
  maybe_delay(nullptr);
  return result;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
  FIND_REAL(pthread_cond_wait);
  int result = real(condition, mutex);
  maybe_delay(mutex);
  return result;
}

int pthread_cond_timedwait(
    pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
  FIND_REAL(pthread_cond_timedwait);
  int result = real(condition, mutex, deadline);
  maybe_delay(mutex);
  return result;
}

int epoll_wait(int epoll, struct epoll_event *events, int count, int timeout) {
  FIND_REAL(epoll_wait);
  int result = real(epoll, events, count, timeout);
  maybe_delay(nullptr);
  return result;
}

int eventfd_write(int file, uint64_t value) {
  FIND_REAL(eventfd_write);
  int result = real(file, value);
  maybe_delay(nullptr);
  return result;
}

ssize_t recv(int socket, void *bytes, size_t count, int flags) {
  FIND_REAL(recv);
  ssize_t result = real(socket, bytes, count, flags);
  maybe_delay(nullptr);
  return result;
}

ssize_t send(int socket, const void *bytes, size_t count, int flags) {
  FIND_REAL(send);
  ssize_t result = real(socket, bytes, count, flags);
  maybe_delay(nullptr);
  return result;
}

ssize_t write(int file, const void *bytes, size_t count) {
  FIND_REAL(write);
  ssize_t result = real(file, bytes, count);
  maybe_delay(nullptr);
  return result;
}
