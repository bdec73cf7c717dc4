#include "spin.h"

#include <poll.h>
#include <sched.h>
#include <stdbool.h>
#include <time.h>

/* On a busy machine, one wait in this many polls. */
#define MAX_PENALTY 1023U

/* Eleven hits make up for one miss. */
#define DECAY 16U

static uint64_t now_us(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

/* Offers the core to other threads in each round. If one takes it, the time runs out, which counts as a miss. */
static bool arrives(int fd, uint32_t limit_us) {
    struct pollfd socket = {.fd = fd, .events = POLLIN};
    uint64_t end = now_us() + limit_us;
    while (poll(&socket, 1, 0) == 0) {
        (void)sched_yield();
        if (now_us() > end) {
            return false;
        }
    }
    return true;
}

void ch_spin(struct ch_spin *spin, int fd, uint32_t limit_us) {
    if (spin->pause > 0) {
        spin->pause--;
    } else if (arrives(fd, limit_us)) {
        spin->penalty -= (spin->penalty + DECAY - 1) / DECAY;
    } else {
        spin->penalty = spin->penalty < MAX_PENALTY / 2 ? 2 * spin->penalty + 1 : MAX_PENALTY;
        spin->pause = spin->penalty;
    }
}
