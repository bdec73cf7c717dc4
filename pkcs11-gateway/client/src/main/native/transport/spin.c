#include "spin.h"

#include "clock.h"
#include "this_process.h"

/* On a busy machine, one wait in this many polls. */
#define MAX_PENALTY 1023U

/* Eleven hits make up for one miss. */
#define DECAY 16U

/* Offers the core to other threads in each round. If one takes it, the time runs out, which counts as a miss. */
static bool arrives(struct ch_socket *socket, uint32_t limit_us) {
    uint64_t end = ch_now_us() + limit_us;
    while (!ch_socket_is_readable(socket)) {
        ch_yield();
        if (ch_now_us() > end) {
            return false;
        }
    }
    return true;
}

void ch_spin(struct ch_spin *spin, struct ch_socket *socket, uint32_t limit_us) {
    if (spin->pause > 0) {
        spin->pause--;
    } else if (arrives(socket, limit_us)) {
        spin->penalty -= (spin->penalty + DECAY - 1) / DECAY;
    } else {
        spin->penalty = spin->penalty < MAX_PENALTY / 2 ? 2 * spin->penalty + 1 : MAX_PENALTY;
        spin->pause = spin->penalty;
    }
}
