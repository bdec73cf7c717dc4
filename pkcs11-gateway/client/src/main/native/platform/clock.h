/* Clocks. */
#ifndef CRATON_CLOCK_H
#define CRATON_CLOCK_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

/* Microseconds of the monotonic clock. */
uint64_t ch_now_us(void);

/* The same in milliseconds. */
static inline uint64_t ch_now(void) {
    return ch_now_us() / 1000;
}

/* The current date and time in UTC. */
bool ch_utc_now(struct tm *utc);

#endif
