/*
 * Put between a process and its C library (LD_PRELOAD): each sync first waits for the nanoseconds that stand in a file
 * of eight bytes, which GAVEL_SYNC_DELAY_FILE names and which may change at any time.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define SECOND_NS 1000000000LL

static const volatile int64_t *delay_ns;
static int (*fsync_of_system)(int);
static int (*fdatasync_of_system)(int);
static int (*msync_of_system)(void *, size_t, int);

__attribute__((constructor)) static void start(void)
{
    fsync_of_system = (int (*)(int))dlsym(RTLD_NEXT, "fsync");
    fdatasync_of_system = (int (*)(int))dlsym(RTLD_NEXT, "fdatasync");
    msync_of_system = (int (*)(void *, size_t, int))dlsym(RTLD_NEXT, "msync");

    const char *name = getenv("GAVEL_SYNC_DELAY_FILE");
    const int file = name == NULL ? -1 : open(name, O_RDONLY | O_CLOEXEC);
    if (file >= 0)
    {
        void *mapped = mmap(NULL, sizeof(int64_t), PROT_READ, MAP_SHARED, file, 0);
        delay_ns = mapped == MAP_FAILED ? NULL : mapped;
        close(file);
    }
}

static void await_disk(void)
{
    const int64_t ns = delay_ns == NULL ? 0 : *delay_ns;
    struct timespec left = { ns / SECOND_NS, ns % SECOND_NS };
    while (ns > 0 && nanosleep(&left, &left) != 0 && errno == EINTR)
    {
        /* A signal does not make a disk faster. */
    }
}

int fsync(int file)
{
    await_disk();
    return fsync_of_system(file);
}

int fdatasync(int file)
{
    await_disk();
    return fdatasync_of_system(file);
}

int msync(void *address, size_t length, int flags)
{
    if (flags & MS_SYNC)
    {
        await_disk();
    }
    return msync_of_system(address, length, flags);
}
