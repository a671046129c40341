/*
 * A disk that is full, slow or failing, or system calls that are interrupted, for the files below a folder. Loaded with
 * LD_PRELOAD, before powercut.c where both are used: what fails here never reaches its journal.
 *
 *   DISKFAULT_DIR      the folder that is disturbed (absolute, without a slash at the end)
 *   DISKFAULT_CONTROL  a file of at least four bytes outside of it, mapped and looked at in each call:
 *                      byte 0  not 0: nothing more can be written (ENOSPC); what is there can be read and removed
 *                      byte 1  writes and forces take so many milliseconds longer
 *                      byte 2  1: writes fail (EIO); 2: forces do
 *                      byte 3  not 0: every other call is interrupted before it did anything (EINTR)
 *
 * A JVM with embedded nodes calls diskfault_watch and diskfault_end for the folder of each instead.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define REAL(type, name, ...)                                                                                          \
    static type (*real)(__VA_ARGS__);                                                                                  \
    if (!real) real = (type(*)(__VA_ARGS__))dlsym(RTLD_NEXT, name)

enum { FULL, SLOW, FAILING, INTERRUPTED, BYTES };
enum { WRITES = 1, FORCES = 2 };

/* Never freed or unmapped, since calls read the list without a lock. */
struct disk {
    char *dir;
    size_t length;
    volatile unsigned char *control;
    struct disk *_Atomic next;
};

static struct disk *_Atomic disks;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static _Atomic unsigned calls;

struct disk *diskfault_watch(const char *dir, const char *file) {
    REAL(int, "open", const char *, int, ...);
    struct disk *d = calloc(1, sizeof *d);
    int fd = real(file, O_RDONLY | O_CLOEXEC);
    void *page = fd < 0 ? MAP_FAILED : mmap(NULL, BYTES, PROT_READ, MAP_SHARED, fd, 0);
    if (page == MAP_FAILED || !d || !(d->dir = strdup(dir))) {
        fprintf(stderr, "diskfault: %s: %s\n", file, strerror(errno));
        _exit(97);
    }
    close(fd);
    d->length = strlen(dir);
    d->control = page;
    pthread_mutex_lock(&lock);
    d->next = disks;
    disks = d;
    pthread_mutex_unlock(&lock);
    return d;
}

void diskfault_end(struct disk *d) {
    pthread_mutex_lock(&lock);
    struct disk *_Atomic *at = &disks;
    while (*at != d) at = &(*at)->next;
    *at = d->next;
    pthread_mutex_unlock(&lock);
}

__attribute__((constructor)) static void begin(void) {
    const char *dir = getenv("DISKFAULT_DIR"), *file = getenv("DISKFAULT_CONTROL");
    if (dir && file) diskfault_watch(dir, file);
}

/* The first disk from this one on that has a fault. */
static struct disk *disturbed(struct disk *d) {
    while (d && !(d->control[FULL] | d->control[SLOW] | d->control[FAILING] | d->control[INTERRUPTED])) d = d->next;
    return d;
}

/* The control bytes of the disturbed disk that has this path, or NULL. */
static volatile unsigned char *faults_of_path(const char *path) {
    for (struct disk *d = disturbed(disks); d; d = disturbed(d->next)) {
        if (strncmp(path, d->dir, d->length) == 0 && (path[d->length] == '/' || path[d->length] == 0)) return d->control;
    }
    return NULL;
}

static volatile unsigned char *faults_of_file(int fd) {
    char link[64], path[PATH_MAX];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t n = readlink(link, path, sizeof path - 1);
    if (n < 0) return NULL;
    path[n] = 0;
    return faults_of_path(path);
}

/* Whether the call fails, with errno set; waits when the disk is slow. */
static int fails(int fd, int kind) {
    if (!disturbed(disks)) return 0;
    int saved = errno;
    volatile unsigned char *control = faults_of_file(fd);
    errno = saved;
    if (!control) return 0;
    if (control[SLOW]) {
        struct timespec left = {0, control[SLOW] * 1000000L};
        while (nanosleep(&left, &left) != 0) {}
        errno = saved;
    }
    if (control[INTERRUPTED] && atomic_fetch_add(&calls, 1) % 2 == 0) {
        errno = EINTR;
        return 1;
    }
    if (control[FAILING] == kind) {
        errno = EIO;
        return 1;
    }
    if (control[FULL] && kind == WRITES) {
        errno = ENOSPC;
        return 1;
    }
    return 0;
}

ssize_t write(int fd, const void *data, size_t length) {
    REAL(ssize_t, "write", int, const void *, size_t);
    return fails(fd, WRITES) ? -1 : real(fd, data, length);
}
ssize_t writev(int fd, const struct iovec *data, int count) {
    REAL(ssize_t, "writev", int, const struct iovec *, int);
    return fails(fd, WRITES) ? -1 : real(fd, data, count);
}
ssize_t pwrite64(int fd, const void *data, size_t length, off64_t offset) {
    REAL(ssize_t, "pwrite64", int, const void *, size_t, off64_t);
    return fails(fd, WRITES) ? -1 : real(fd, data, length, offset);
}
ssize_t pwrite(int fd, const void *data, size_t length, off_t offset) { return pwrite64(fd, data, length, offset); }

int fsync(int fd) {
    REAL(int, "fsync", int);
    return fails(fd, FORCES) ? -1 : real(fd);
}
int fdatasync(int fd) {
    REAL(int, "fdatasync", int);
    return fails(fd, FORCES) ? -1 : real(fd);
}

/* A full disk has no room for another file either. */
static int refused(const char *path, int flags) {
    struct stat st;
    volatile unsigned char *control = path && (flags & O_CREAT) ? faults_of_path(path) : NULL;
    if (!control || !control[FULL] || stat(path, &st) == 0) return 0;
    errno = ENOSPC;
    return 1;
}

#define OPEN(name)                                                                                                     \
    int name(const char *path, int flags, ...) {                                                                       \
        va_list rest;                                                                                                  \
        va_start(rest, flags);                                                                                         \
        mode_t mode = flags & (O_CREAT | O_TMPFILE) ? (mode_t)va_arg(rest, int) : 0;                                   \
        va_end(rest);                                                                                                  \
        REAL(int, #name, const char *, int, ...);                                                                      \
        return refused(path, flags) ? -1 : real(path, flags, mode);                                                    \
    }
OPEN(open)
OPEN(open64)
