/*
 * Makes the disk of a node slow, hung or full on Linux, when LD_PRELOAD names it. To use it by hand:
 *
 *   cc -O2 -shared -fPIC -o /tmp/sick_disk.so deploy/bench/illness/sick_disk.c -ldl
 *   export MOOT_HOME=$(mktemp -d)
 *   LD_PRELOAD=/tmp/sick_disk.so SICK_DISK=$MOOT_HOME/illness deploy/moot up
 *   echo 'hung-syncs node-1' >$MOOT_HOME/illness    # takes effect within 20 ms
 *   wc -c $MOOT_HOME/illness.hits                   # one byte for each call that has met an illness
 *   rm $MOOT_HOME/illness                           # the cure: calls that hang go on
 *
 * Each line of the control file names an illness and a folder, which is relative to the folder of that file. Only the
 * files below it are affected, and never standard output and error.
 *
 *   slow-syncs node-1 400      Each sync takes 400 ms longer.
 *   hung-syncs node-1          No sync returns. With node-1/state, the log still syncs.
 *   hung-reads node-1          No read of a table file or a blob file returns. RocksDB reads only data that it has
 *                              flushed and not cached, so write 48 MiB of small random values first, and then get or
 *                              overwrite the oldest keys.
 *   no-space node-1            Each write and allocation fails with ENOSPC, while the file system shows room.
 *   no-quota node-1            The same with EDQUOT.
 *
 * The JDK and RocksDB sync with fsync and fdatasync, and the JDK also with writes to a file opened with O_SYNC.
 * RocksDB reads tables with pread. Neither maps a file of a data folder.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define REFRESH_MILLIS 20
#define CONTROL_BYTES 512
#define WELL (-1)
#define REAL(name) ({ static typeof(name) *found; found ? found : (found = dlsym(RTLD_NEXT, #name)); })

static char home[PATH_MAX], control[2 * PATH_MAX], hits[2 * PATH_MAX];

/* Links are resolved, because /proc names the file of a descriptor by its real path. */
__attribute__((constructor)) static void find_control_file(void) {
  const char *file = getenv("SICK_DISK"), *slash = file && *file == '/' ? strrchr(file, '/') : NULL;
  char *folder = slash ? strndup(file, slash - file) : NULL;
  if (!folder || !realpath(folder, home)) {
    fputs("sick_disk: SICK_DISK must be the absolute path of a control file, in a folder that exists\n", stderr);
    _exit(2);
  }
  free(folder);
  snprintf(control, sizeof control, "%s%s", home, slash);
  snprintf(hits, sizeof hits, "%s%s.hits", home, slash);
}

/* Each thread keeps the text for a moment, since every write to a socket comes here. */
static const char *control_text(void) {
  static __thread char text[CONTROL_BYTES];
  static __thread int64_t fresh_until;
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  int64_t now = time.tv_sec * 1000LL + time.tv_nsec / 1000000;
  if (now >= fresh_until) {
    int file = open(control, O_RDONLY | O_CLOEXEC);
    ssize_t length = file < 0 ? 0 : REAL(read)(file, text, sizeof text - 1);
    if (file >= 0) close(file);
    text[length > 0 ? length : 0] = 0;
    fresh_until = now + REFRESH_MILLIS;
  }
  return text;
}

static bool path_of(int file, char path[PATH_MAX]) {
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  if (length > 0) path[length] = 0;
  return length > 0;
}

/* Returns the rest of the path, or NULL. The folder node-1 does not contain node-10/journal. */
static const char *below(const char *path, const char *folder) {
  size_t length = strlen(folder);
  if (length && folder[length - 1] == '/') length--;
  if (!path || strncmp(path, folder, length) != 0) return NULL;
  return path[length] == '/' ? path + length + 1 : path[length] ? NULL : "";
}

/* Returns the number in the line that gives this file the illness, 0 if that line has none, or WELL. */
static int illness_of(int file, const char *illness) {
  if (file <= STDERR_FILENO) return WELL;
  for (const char *line = control_text(); (line = strstr(line, illness)); line++) {
    char folder[128], path[PATH_MAX];
    int number = 0;
    if (sscanf(line, "%*s %127s %d", folder, &number) >= 1 && path_of(file, path) && below(below(path, home), folder))
      return number;
  }
  return WELL;
}

static bool has(int file, const char *illness) { return illness_of(file, illness) != WELL; }

static void count_hit(void) {
  int file = open(hits, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0644);
  if (file < 0) return;
  REAL(write)(file, ".", 1);
  close(file);
}

static void sleep_millis(int millis) {
  struct timespec left = {millis / 1000, millis % 1000 * 1000000L};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {}
}

static void hang(int file, const char *illness) {
  if (has(file, illness)) count_hit();
  while (has(file, illness)) sleep_millis(REFRESH_MILLIS);
}

static void before_sync(int file) {
  int millis = illness_of(file, "slow-syncs");
  if (millis > 0) {
    count_hit();
    sleep_millis(millis);
  }
  hang(file, "hung-syncs");
}

static void before_read(int file) {
  char path[PATH_MAX];
  const char *suffix = has(file, "hung-reads") && path_of(file, path) ? strrchr(path, '.') : NULL;
  if (suffix && (strcmp(suffix, ".sst") == 0 || strcmp(suffix, ".blob") == 0)) hang(file, "hung-reads");
}

static bool has_space(int file) {
  int error = has(file, "no-space") ? ENOSPC : has(file, "no-quota") ? EDQUOT : 0;
  if (!error) return true;
  count_hit();
  errno = error;
  return false;
}

/* O_SYNC includes the bit of O_DSYNC. */
static bool may_write(int file) {
  if (strstr(control_text(), "-syncs") && (fcntl(file, F_GETFL) & O_DSYNC)) before_sync(file);
  return has_space(file);
}

int fsync(int file) {
  before_sync(file);
  return REAL(fsync)(file);
}

int fdatasync(int file) {
  before_sync(file);
  return REAL(fdatasync)(file);
}

ssize_t read(int file, void *into, size_t bytes) {
  before_read(file);
  return REAL(read)(file, into, bytes);
}

ssize_t pread(int file, void *into, size_t bytes, off_t at) {
  before_read(file);
  return REAL(pread)(file, into, bytes, at);
}

ssize_t pread64(int file, void *into, size_t bytes, off64_t at) {
  before_read(file);
  return REAL(pread64)(file, into, bytes, at);
}

ssize_t write(int file, const void *from, size_t bytes) {
  return may_write(file) ? REAL(write)(file, from, bytes) : -1;
}

ssize_t writev(int file, const struct iovec *parts, int count) {
  return may_write(file) ? REAL(writev)(file, parts, count) : -1;
}

ssize_t pwrite(int file, const void *from, size_t bytes, off_t at) {
  return may_write(file) ? REAL(pwrite)(file, from, bytes, at) : -1;
}

ssize_t pwrite64(int file, const void *from, size_t bytes, off64_t at) {
  return may_write(file) ? REAL(pwrite64)(file, from, bytes, at) : -1;
}

int fallocate(int file, int mode, off_t at, off_t bytes) {
  return (mode & FALLOC_FL_PUNCH_HOLE) || has_space(file) ? REAL(fallocate)(file, mode, at, bytes) : -1;
}

int posix_fallocate(int file, off_t at, off_t bytes) {
  return has_space(file) ? REAL(posix_fallocate)(file, at, bytes) : errno;
}
