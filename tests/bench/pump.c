// A Kafka client that costs almost no CPU time: it repeats prepared requests as fast as servers on loopback respond.
//
// usage: pump SECONDS IN_FLIGHT ROLE:PORT:FILE...
// Each ROLE:PORT:FILE is a connection. FILE holds one request for one topic, with its length in front. The roles are:
//   produce  sends a Produce request of version 3, with IN_FLIGHT of them unanswered.
//   follow   sends a Fetch request of version 4 for one partition, each time for the offset after the last response.
//            Each batch of the producers must have one record, and the readers must come first.
//   replay   does the same, and begins again at offset 0 when it reaches the end.
//
// When every connection has been served, the program prints "ready" and waits for a line of input. It then measures, prints
// one line of NAME=VALUE pairs, and keeps its connections until the input ends. So the caller can read the counters of a
// server without the cost of connecting. Any error in a response ends the program with status 1.
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum {
  MAX_IN_FLIGHT = 16,
  MAX_PARTITIONS = 64,
  // Kafka's backlog is 50 connections, and one that does not fit waits for a second.
  MAX_CONNECTING = 32,
  PRODUCE_RESPONSE_BYTES = 4 << 10,
  FETCH_RESPONSE_BYTES = 2 << 20,
  PATIENCE_SECONDS = 30,
};

typedef enum { PRODUCE, FOLLOW, REPLAY } Role;

typedef struct {
  Role role;
  int socket;
  uint8_t *request, *input;
  long request_size, written, input_size, received;
  long started, answered;
  double started_at[MAX_IN_FLIGHT];
} Connection;

typedef struct {
  double *values;
  long count, capacity;
} Series;

// A record can be read before its producer learns its offset, so both times are kept by offset, counted from `first`.
typedef struct {
  int is_followed;
  int64_t first;
  Series sent_at, read_at;
} Partition;

static Partition partitions[MAX_PARTITIONS];
static Series latencies;
static long unanswered, produced_batches, fetched_bytes;
static int in_flight, poller;
// Until this time, a response is followed by the next request.
static double send_until;

__attribute__((noreturn, format(printf, 1, 2))) static void fail(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  fputs("pump: ", stderr);
  vfprintf(stderr, format, arguments);
  fputc('\n', stderr);
  va_end(arguments);
  exit(1);
}

static void *resize(void *memory, size_t size) {
  void *resized = realloc(memory, size);
  if (!resized) fail("out of memory");
  return resized;
}

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static int16_t int16_at(const uint8_t *at) { return (int16_t) (at[0] << 8 | at[1]); }
static int32_t int32_at(const uint8_t *at) { return (int32_t) ((uint32_t) int16_at(at) << 16 | at[2] << 8 | at[3]); }
static int64_t int64_at(const uint8_t *at) { return (int64_t) ((uint64_t) int32_at(at) << 32 | (uint32_t) int32_at(at + 4)); }

static void set(Series *series, long index, double value) {
  if (index < 0) fail("a response has an offset from before the measurement");
  if (index >= series->capacity) {
    series->capacity = 2 * index + 1024;
    series->values = resize(series->values, series->capacity * sizeof(double));
  }
  series->values[index] = value;
  if (index >= series->count) series->count = index + 1;
}

static int compare(const void *left, const void *right) {
  double a = *(const double *) left, b = *(const double *) right;
  return (a > b) - (a < b);
}

static void print_quantiles(const char *prefix, Series *seconds) {
  if (!seconds->count) return;
  qsort(seconds->values, seconds->count, sizeof(double), compare);
  printf(" %sp50=%f", prefix, 1e3 * seconds->values[seconds->count / 2]);
  printf(" %sp99=%f", prefix, 1e3 * seconds->values[seconds->count * 99 / 100]);
}

// The result of a partition begins with its index and an error code.
static Partition *checked_partition(const char *api, const uint8_t *result) {
  int index = int32_at(result), error = int16_at(result + 4);
  if (error) fail("%s failed for partition %d with error code %d", api, index, error);
  if (index < 0 || index >= MAX_PARTITIONS) fail("%s responded for partition %d", api, index);
  return partitions + index;
}

// Skips the name of the only topic, and returns the address of its number of partitions.
static const uint8_t *partitions_of(const uint8_t *topics) {
  if (int32_at(topics) != 1) fail("a response has %d topics", int32_at(topics));
  const uint8_t *count = topics + 6 + int16_at(topics + 4);
  if (int32_at(count) < 1) fail("a response has no partition");
  return count;
}

static void handle_produced(const uint8_t *body, double started_at) {
  const uint8_t *count = partitions_of(body), *result = count + 4;
  for (int i = 0; i < int32_at(count); i++, result += 22) {
    Partition *partition = checked_partition("Produce", result);
    produced_batches++;
    if (partition->is_followed) set(&partition->sent_at, int64_at(result + 6) - partition->first, started_at);
  }
}

// A Fetch request for one partition ends with its index, the offset and the maximum size.
static uint8_t *fetch_offset_of(const Connection *connection) { return connection->request + connection->request_size - 12; }

static void handle_fetched(Connection *connection, const uint8_t *body, double time) {
  const uint8_t *result = partitions_of(body + 4) + 4;
  Partition *partition = checked_partition("Fetch", result);
  int64_t high_watermark = int64_at(result + 6), next = int64_at(fetch_offset_of(connection));
  if (int32_at(result + 22) > 0) fail("Fetch returned aborted transactions");
  const uint8_t *batch = result + 30, *end = batch + int32_at(result + 26);
  // the last batch may be cut off
  for (long size; end - batch >= 12 && end - batch >= (size = 12L + int32_at(batch + 8)); batch += size) {
    if (int64_at(batch) != next) fail("Fetch returned offset %ld instead of %ld", (long) int64_at(batch), (long) next);
    if (connection->role == FOLLOW) set(&partition->read_at, next - partition->first, time);
    next += int32_at(batch + 23) + 1;
    fetched_bytes += size;
  }
  if (connection->role == REPLAY && next >= high_watermark) next = 0;
  for (int i = 0; i < 8; i++) fetch_offset_of(connection)[i] = (uint8_t) (next >> (56 - 8 * i));
}

static void handle_response(Connection *connection, const uint8_t *body) {
  double time = now(), started_at = connection->started_at[connection->answered++ % MAX_IN_FLIGHT];
  if (connection->role == PRODUCE) handle_produced(body, started_at);
  else handle_fetched(connection, body, time);
  if (connection->role == FOLLOW) return;
  unanswered--;
  set(&latencies, latencies.count, time - started_at);
}

static void receive(Connection *connection) {
  for (int may_have_more = 1; may_have_more;) {
    long room = connection->input_size - connection->received;
    if (!room) fail("a response is larger than %ld bytes", connection->input_size);
    long count = read(connection->socket, connection->input + connection->received, room);
    if (count < 0 && errno == EAGAIN) return;
    if (count <= 0) fail("read: %s", count ? strerror(errno) : "the server has closed the connection");
    may_have_more = count == room;
    connection->received += count;
    for (long size; connection->received >= 8 && connection->received >= (size = 4L + int32_at(connection->input));) {
      if (size < 8) fail("a response has %ld bytes", size);
      handle_response(connection, connection->input + 8);
      memmove(connection->input, connection->input + size, connection->received -= size);
    }
  }
}

static void send_requests(Connection *connection) {
  int limit = connection->role == PRODUCE ? in_flight : 1;
  while (connection->written || connection->started - connection->answered < limit) {
    double time = now();
    if (!connection->written && connection->started && connection->role != FOLLOW && time >= send_until) return;
    long count = write(connection->socket, connection->request + connection->written, connection->request_size - connection->written);
    if (count < 0 && errno == EAGAIN) return;
    if (count < 0) fail("write: %s", strerror(errno));
    if (!connection->written) {
      connection->started_at[connection->started++ % MAX_IN_FLIGHT] = time;
      unanswered += connection->role != FOLLOW;
    }
    connection->written = (connection->written + count) % connection->request_size;
  }
}

static void serve_events(double deadline) {
  struct epoll_event events[256];
  int count = epoll_wait(poller, events, 256, 100);
  for (int i = 0; i < count; i++) {
    if (events[i].events & (EPOLLIN | EPOLLERR | EPOLLHUP)) receive(events[i].data.ptr);
    send_requests(events[i].data.ptr);
  }
  if (now() > deadline) fail("%ld requests are unanswered, or records unread, after %d s", unanswered, PATIENCE_SECONDS);
}

static int has_unread_records(void) {
  for (int i = 0; i < MAX_PARTITIONS; i++) {
    if (partitions[i].read_at.count < partitions[i].sent_at.count) return 1;
  }
  return 0;
}

// Sends for so many seconds, and then waits until every request is answered and every record is read.
static void run(Connection *connections, int count, double seconds) {
  send_until = now() + seconds;
  for (int i = 0; i < count; i++) send_requests(connections + i);
  while (unanswered || has_unread_records()) serve_events(send_until + PATIENCE_SECONDS);
}

static void load_request(Connection *connection, const char *path) {
  struct stat status;
  int file = open(path, O_RDONLY);
  if (file < 0 || fstat(file, &status)) fail("%s: %s", path, strerror(errno));
  connection->request = resize(NULL, connection->request_size = status.st_size);
  if (read(file, connection->request, status.st_size) != status.st_size) fail("%s cannot be read", path);
  close(file);
}

static void open_connection(Connection *connection, const char *argument) {
  char role[8];
  int port, path_at = 0, on = 1;
  if (sscanf(argument, "%7[a-z]:%d:%n", role, &port, &path_at) < 2 || !path_at) fail("%s is not ROLE:PORT:FILE", argument);
  *connection = (Connection) {.role = !strcmp(role, "follow") ? FOLLOW : !strcmp(role, "replay") ? REPLAY : PRODUCE};
  if (connection->role == PRODUCE && strcmp(role, "produce")) fail("%s is not a role", role);
  load_request(connection, argument + path_at);
  connection->input_size = connection->role == PRODUCE ? PRODUCE_RESPONSE_BYTES : FETCH_RESPONSE_BYTES;
  connection->input = resize(NULL, connection->input_size);
  if (connection->role == FOLLOW) {
    uint32_t index = int32_at(fetch_offset_of(connection) - 4);
    if (index >= MAX_PARTITIONS) fail("%s names partition %u", argument, index);
    partitions[index] = (Partition) {.is_followed = 1, .first = int64_at(fetch_offset_of(connection))};
  }
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  struct epoll_event event = {.events = EPOLLIN | EPOLLOUT | EPOLLET, .data = {.ptr = connection}};
  if ((connection->socket = socket(AF_INET, SOCK_STREAM, 0)) < 0
      || connect(connection->socket, (struct sockaddr *) &address, sizeof address)
      || setsockopt(connection->socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on)
      || fcntl(connection->socket, F_SETFL, O_NONBLOCK)
      || epoll_ctl(poller, EPOLL_CTL_ADD, connection->socket, &event)) {
    fail("connection to port %d: %s", port, strerror(errno));
  }
}

static void forget_measurements(void) {
  latencies.count = produced_batches = fetched_bytes = 0;
  for (Partition *partition = partitions; partition < partitions + MAX_PARTITIONS; partition++) {
    partition->first += partition->sent_at.count;
    partition->sent_at.count = partition->read_at.count = 0;
  }
}

static void print_results(double seconds) {
  Series delays = {0};
  for (Partition *partition = partitions; partition < partitions + MAX_PARTITIONS; partition++) {
    for (long i = 0; i < partition->sent_at.count; i++) {
      set(&delays, delays.count, partition->read_at.values[i] - partition->sent_at.values[i]);
    }
  }
  printf("requests=%ld seconds=%f batches=%ld fetched_bytes=%ld", latencies.count, seconds, produced_batches, fetched_bytes);
  print_quantiles("", &latencies);
  print_quantiles("read_", &delays);
  putchar('\n');
  free(delays.values);
}

int main(int argc, char **argv) {
  if (argc < 4 || (in_flight = atoi(argv[2])) < 1 || in_flight > MAX_IN_FLIGHT) fail("usage: pump SECONDS IN_FLIGHT ROLE:PORT:FILE...");
  struct rlimit files;
  if (!getrlimit(RLIMIT_NOFILE, &files)) setrlimit(RLIMIT_NOFILE, &(struct rlimit) {files.rlim_max, files.rlim_max});
  signal(SIGPIPE, SIG_IGN);
  setvbuf(stdout, NULL, _IOLBF, 0);
  poller = epoll_create1(0);
  int count = argc - 3;
  Connection *connections = resize(NULL, count * sizeof *connections);
  for (int i = 0; i < count; i++) {
    open_connection(connections + i, argv[3 + i]);
    send_requests(connections + i);
    for (double deadline = now() + PATIENCE_SECONDS; unanswered >= MAX_CONNECTING;) serve_events(deadline);
  }
  run(connections, count, 0.05);
  forget_measurements();
  puts("ready");
  if (getchar() == EOF) return 0;
  double start = now();
  run(connections, count, atof(argv[1]));
  print_results(now() - start);
  while (getchar() != EOF) continue;
  return 0;
}
