/*
 * Loads Folkmoot by HTTP/1.1 or etcd by gRPC on loopback, with the same small cost for both. wrk has no gRPC, and
 * h2load sends one body again and again, so all puts would go to one key.
 *
 *   wire_load http|grpc put|keyed-put|paced-put|get PORT KEYSPACE KEYS VALUE_BYTES CALLS SECONDS
 *
 * It keeps CALLS open: with HTTP each on a connection of its own, with gRPC all on one, as etcd's clients do. A paced
 * load instead begins CALLS a second, with up to 256 open, and a latency counts from when its call was due. A keyed put
 * has a new Idempotency-Key. Each connection makes one call before the clock starts. It prints what CallLoad does.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

enum { VALUES = 500, MOST_VALUE_BYTES = 4096, KEY_BYTES = 9, PACED_OPEN = 256, OPENED_AT_ONCE = 32 };
enum { STEP_MICROS = 10, STEPS = 1000000, PATIENCE_SECONDS = 60, STREAMS = 1 << 20 };
/* These are of RFC 9113. */
enum { DATA = 0, HEADERS = 1, RST_STREAM = 3, SETTINGS = 4, PING = 6, GOAWAY = 7, WINDOW_UPDATE = 8 };
enum { END_STREAM = 1, ACK = 1, END_HEADERS = 4, FRAME_HEAD = 9, FIRST_WINDOW = 65535, WINDOW_STEP = 1 << 24 };

typedef struct {
  int64_t due;
  bool has_message;
} Call;

typedef struct {
  int socket, received, unsent;
  unsigned char *input, *output;
  Call call;
} Connection;

static bool is_grpc, is_get, is_keyed, is_paced;
static const char *keyspace;
static int keys, value_bytes, buffer_bytes, connection_count, poller;
static char values[VALUES][MOST_VALUE_BYTES];
static Connection *connections;

/* The idle connections of HTTP take turns, so that the server closes none. */
static Connection **idle;
static long idle_head, idle_tail;

static Call streams[STREAMS];
static uint32_t next_stream = 1;
static long send_window = FIRST_WINDOW, unacknowledged_bytes;

static long begun, open_calls, failed;
static int64_t counts_until, last_success, longest_pause;
static int latencies[STEPS];

static void die(const char *why) {
  fprintf(stderr, "wire_load: %s\n", why);
  exit(1);
}

static int64_t micros(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000LL + time.tv_nsec / 1000;
}

static void append(Connection *connection, const void *bytes, int count) {
  if (connection->unsent + count > buffer_bytes) die("too many calls are open");
  memcpy(connection->output + connection->unsent, bytes, count);
  connection->unsent += count;
}

static void send_all(Connection *connection) {
  if (connection->unsent && send(connection->socket, connection->output, connection->unsent, MSG_NOSIGNAL) != connection->unsent)
    die("a connection takes no more");
  connection->unsent = 0;
}

static void end_call(int64_t due, bool has_succeeded) {
  int64_t now = micros(), step = (now - due) / STEP_MICROS;
  open_calls--;
  if (has_succeeded) {
    if (now - last_success > longest_pause) longest_pause = now - last_success;
    last_success = now;
  }
  if (now >= counts_until) return;
  failed += !has_succeeded;
  latencies[step < STEPS ? step : STEPS - 1]++;
}

/* ---- HTTP */

static void begin_http(const char *key, const char *value, int64_t due) {
  Connection *connection = idle[idle_head++ % connection_count];
  char header[80] = "", *into = (char *)connection->output;
  if (is_keyed) sprintf(header, "Idempotency-Key: %d-%lld-%ld\r\n", getpid(), (long long)due, begun);
  connection->unsent =
      is_get ? sprintf(into, "GET /v1/keyspaces/%s/keys/%s?consistency=strong HTTP/1.1\r\nHost: localhost\r\n\r\n", keyspace, key)
             : sprintf(into,
                       "PUT /v1/keyspaces/%s/keys/%s HTTP/1.1\r\nHost: localhost\r\n%sContent-Type: application/json\r\n"
                       "Content-Length: %d\r\n\r\n\"%.*s\"",
                       keyspace, key, header, value_bytes, value_bytes - 2, value);
  connection->call.due = due;
  send_all(connection);
}

static void receive_http(Connection *connection) {
  char *answer = (char *)connection->input;
  answer[connection->received] = 0;
  char *body = strstr(answer, "\r\n\r\n"), *length = strcasestr(answer, "\r\ncontent-length:");
  if (!body || connection->received < body + 4 - answer + (length ? atoi(strchr(length, ':') + 1) : 0)) return;
  end_call(connection->call.due, answer[strlen("HTTP/1.1 ")] == '2');
  connection->received = 0;
  idle[idle_tail++ % connection_count] = connection;
}

/* ---- gRPC */

static void append_frame(int type, int flags, uint32_t stream, const void *payload, int bytes) {
  unsigned char head[] = {bytes >> 16, bytes >> 8, bytes, type, flags, stream >> 24, stream >> 16, stream >> 8, stream};
  append(connections, head, FRAME_HEAD);
  append(connections, payload, bytes);
}

static void open_window(void) {
  uint32_t step = htonl(WINDOW_STEP);
  append_frame(WINDOW_UPDATE, 0, 0, &step, sizeof step);
}

static uint32_t number_at(const unsigned char *bytes) {
  return (bytes[0] & 127) << 24 | bytes[1] << 16 | bytes[2] << 8 | bytes[3];
}

/* By RFC 7541, the first call puts four headers into the dynamic table, and later calls name them as 65 to 62. */
static void append_headers(void) {
  const char *path = is_get ? "/etcdserverpb.KV/Range" : "/etcdserverpb.KV/Put";
  char block[128];
  int bytes = next_stream > 1 ? sprintf(block, "\x83\x86\xc1\xc0\xbf\xbe")
                              : sprintf(block, "\x83\x86\x44%c%s\x41\011localhost\x5f\020application/grpc\x40\002te\010trailers",
                                        (int)strlen(path), path);
  append_frame(HEADERS, END_HEADERS, next_stream, block, bytes);
}

/* A field of Protocol Buffers, of less than 16 KiB. */
static unsigned char *put_field(unsigned char *into, int number, const char *text, int bytes) {
  *into++ = number << 3 | 2;
  if (bytes > 127) *into++ = bytes | 128;
  *into++ = bytes > 127 ? bytes >> 7 : bytes;
  return mempcpy(into, text, bytes);
}

/* The key is field 1 of PutRequest and of RangeRequest, and the value is field 2. A range is linearizable by default. */
static void begin_grpc(const char *key, const char *value, int64_t due) {
  unsigned char message[MOST_VALUE_BYTES + 32] = {0}, *end = put_field(message + 5, 1, key, KEY_BYTES);
  if (!is_get) end = put_field(end, 2, value, value_bytes);
  uint32_t length = htonl(end - message - 5);
  memcpy(message + 1, &length, sizeof length);
  append_headers();
  append_frame(DATA, END_STREAM, next_stream, message, end - message);
  send_window -= end - message;
  streams[next_stream / 2 % STREAMS] = (Call){due, false};
  next_stream += 2;
}

/* A call that fails has no message, so the trailers need not be decoded. The answer to a get must hold a value. */
static void on_frame(const unsigned char *frame, int bytes) {
  int type = frame[3], flags = frame[4];
  uint32_t stream = number_at(frame + 5);
  Call *call = &streams[stream / 2 % STREAMS];
  if (type == DATA) {
    call->has_message |= bytes > (is_get ? value_bytes : 0);
    if ((unacknowledged_bytes += bytes) < WINDOW_STEP / 2) return;
    unacknowledged_bytes -= WINDOW_STEP;
    open_window();
  } else if ((type == HEADERS && flags & END_STREAM) || type == RST_STREAM) {
    if (call->due) end_call(call->due, call->has_message);
    call->due = 0;
  } else if (type == SETTINGS && !(flags & ACK)) {
    append_frame(SETTINGS, ACK, 0, "", 0);
  } else if (type == PING && !(flags & ACK)) {
    append_frame(PING, ACK, 0, frame + FRAME_HEAD, bytes);
  } else if (type == WINDOW_UPDATE && stream == 0) {
    send_window += number_at(frame + FRAME_HEAD);
  } else if (type == GOAWAY) {
    die("the server has ended the connection");
  }
}

static void receive_grpc(Connection *connection) {
  unsigned char *frame = connection->input, *end = frame + connection->received;
  while (end - frame >= FRAME_HEAD) {
    int bytes = frame[0] << 16 | frame[1] << 8 | frame[2];
    if (end - frame < FRAME_HEAD + bytes) break;
    on_frame(frame, bytes);
    frame += FRAME_HEAD + bytes;
  }
  connection->received = end - frame;
  memmove(connection->input, frame, connection->received);
}

/* ---- the load */

static bool begin_call(int64_t due) {
  if (is_grpc && send_window < value_bytes + 32) return false;
  char key[16];
  sprintf(key, "k%08d", rand() % keys);
  (is_grpc ? begin_grpc : begin_http)(key, values[rand() % VALUES], due);
  begun++;
  open_calls++;
  return true;
}

/* Sends what waits, and takes the next answers. It also returns when the timer of a paced load is due. */
static void exchange(void) {
  struct epoll_event events[256];
  if (is_grpc) send_all(connections);
  int ready = epoll_wait(poller, events, 256, 1000 * PATIENCE_SECONDS);
  if (ready == 0) die("a call got no answer");
  for (int event = 0; event < ready; event++) {
    Connection *connection = events[event].data.ptr;
    if (!connection) continue;
    int bytes = read(connection->socket, connection->input + connection->received, buffer_bytes - 1 - connection->received);
    if (bytes <= 0) die("the server has closed a connection");
    connection->received += bytes;
    (is_grpc ? receive_grpc : receive_http)(connection);
  }
}

static void connect_all(int port) {
  struct sockaddr_in server = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  connections = calloc(connection_count, sizeof *connections);
  idle = calloc(connection_count, sizeof *idle);
  for (Connection *next = connections; next < connections + connection_count; next++) {
    *next = (Connection){.socket = socket(AF_INET, SOCK_STREAM, 0), .input = malloc(buffer_bytes), .output = malloc(buffer_bytes)};
    if (connect(next->socket, (struct sockaddr *)&server, sizeof server)) die("cannot connect");
    setsockopt(next->socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    epoll_ctl(poller, EPOLL_CTL_ADD, next->socket, &(struct epoll_event){EPOLLIN, {.ptr = next}});
    if (is_grpc) {
      append(next, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 24);
      append_frame(SETTINGS, 0, 0, "", 0);
      open_window();
    }
    idle[idle_tail++] = next;
  }
  while (begun < connection_count || open_calls)
    if (begun == connection_count || open_calls == OPENED_AT_ONCE || !begin_call(micros())) exchange();
}

static void keep_open(int calls, int64_t end) {
  for (int64_t now; (now = micros()) < end || open_calls; exchange())
    while (now < end && open_calls < calls && begin_call(now)) continue;
}

static void keep_pace(int rate, int seconds, int64_t start) {
  int timer = timerfd_create(CLOCK_MONOTONIC, 0);
  epoll_ctl(poller, EPOLL_CTL_ADD, timer, &(struct epoll_event){EPOLLIN | EPOLLET, {.ptr = NULL}});
  for (long calls = (long)rate * seconds; begun < calls || open_calls;) {
    int64_t due = start + begun * 1000000 / rate;
    if (begun < calls && due > micros())
      timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = {due / 1000000, due % 1000000 * 1000}}, NULL);
    else if (begun < calls && open_calls < PACED_OPEN && begin_call(due))
      continue;
    exchange();
  }
}

static void report(void) {
  printf("BENCH {\"failed\":%ld,\"pause_micros\":%lld,\"micros\":[", failed, (long long)longest_pause);
  const char *separator = "";
  for (int step = 0; step < STEPS; step++) {
    if (!latencies[step]) continue;
    printf("%s[%d,%d]", separator, step * STEP_MICROS, latencies[step]);
    separator = ",";
  }
  puts("]}");
}

int main(int count, char **words) {
  if (count != 9) die("it takes: http|grpc put|keyed-put|paced-put|get PORT KEYSPACE KEYS VALUE_BYTES CALLS SECONDS");
  is_grpc = !strcmp(words[1], "grpc");
  is_get = !strcmp(words[2], "get");
  is_keyed = !strcmp(words[2], "keyed-put");
  is_paced = !strcmp(words[2], "paced-put");
  keyspace = words[4];
  keys = atoi(words[5]);
  value_bytes = atoi(words[6]);
  int calls = atoi(words[7]), seconds = atoi(words[8]);
  if (keys < 1 || calls < 1 || value_bytes < 2 || value_bytes > MOST_VALUE_BYTES || strlen(keyspace) > 128)
    die("it needs a key, a call, values of 2 to 4096 bytes, and a keyspace of at most 128 letters");
  connection_count = is_grpc ? 1 : is_paced ? PACED_OPEN : calls;
  buffer_bytes = is_grpc ? 8 << 20 : 16 << 10;
  poller = epoll_create1(0);
  srand(getpid());
  const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  for (int value = 0; value < VALUES; value++)
    for (int at = 0; at < value_bytes; at++) values[value][at] = letters[rand() % (sizeof letters - 1)];
  connect_all(atoi(words[3]));

  int64_t start = last_success = micros(), end = start + seconds * 1000000LL;
  begun = longest_pause = 0;
  counts_until = is_paced ? INT64_MAX : end;
  if (is_paced) keep_pace(calls, seconds, start);
  else keep_open(calls, end);
  if (micros() - last_success > longest_pause) longest_pause = micros() - last_success;
  report();
}
