/*
 * A long cable between two TAP interfaces: each frame comes out at the other end so many milliseconds later.
 * Usage: long-link TAP TAP MILLISECONDS. It ends with its standard input. It serves where the kernel has no netem.
 */
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { FRAME_BYTES = 2048, FRAMES = 16384 };

static struct { long long due_ms; int to; int length; char bytes[FRAME_BYTES]; } frames[FRAMES];

static long long now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static int open_tap(const char *name)
{
    struct ifreq request = { .ifr_flags = IFF_TAP | IFF_NO_PI };
    const int tap = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    strncpy(request.ifr_name, name, IFNAMSIZ - 1);
    if (tap < 0 || ioctl(tap, TUNSETIFF, &request) < 0)
    {
        perror(name);
        exit(1);
    }
    return tap;
}

int main(int count, char **arguments)
{
    if (count != 4)
    {
        return 2;
    }
    struct pollfd ends[] = {
        { open_tap(arguments[1]), POLLIN, 0 }, { open_tap(arguments[2]), POLLIN, 0 }, { STDIN_FILENO, POLLIN, 0 } };
    long long first = 0, next = 0;
    while (0 == ends[2].revents)
    {
        poll(ends, 3, first == next ? -1 : 1);
        for (int end = 0; end < 2; end++)
        {
            /* While the ring is full, the kernel's queue drops frames, as a router would. */
            while (next - first < FRAMES &&
                (frames[next % FRAMES].length = read(ends[end].fd, frames[next % FRAMES].bytes, FRAME_BYTES)) > 0)
            {
                frames[next % FRAMES].to = ends[1 - end].fd;
                frames[next++ % FRAMES].due_ms = now_ms() + atoi(arguments[3]);
            }
        }
        for (; first < next && frames[first % FRAMES].due_ms <= now_ms(); first++)
        {
            /* It fails while that end is down, and the frame is then lost. */
            (void)!write(frames[first % FRAMES].to, frames[first % FRAMES].bytes, frames[first % FRAMES].length);
        }
    }
    return 0;
}
