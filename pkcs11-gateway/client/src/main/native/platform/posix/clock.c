#include "clock.h"

uint64_t ch_now_us(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

bool ch_utc_now(struct tm *utc) {
    time_t now = time(NULL);
    return gmtime_r(&now, utc) != NULL;
}
