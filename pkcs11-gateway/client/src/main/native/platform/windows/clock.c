#include "clock.h"

#include <windows.h>

/* GetTickCount64 advances only every 16 ms, which is longer than the default of key_cache_ms. */
uint64_t ch_now_us(void) {
    LARGE_INTEGER ticks, per_second;
    (void)QueryPerformanceCounter(&ticks);
    (void)QueryPerformanceFrequency(&per_second);
    return (uint64_t)(ticks.QuadPart / per_second.QuadPart * 1000000 + ticks.QuadPart % per_second.QuadPart * 1000000 / per_second.QuadPart);
}

bool ch_utc_now(struct tm *utc) {
    time_t now = time(NULL);
    return gmtime_s(utc, &now) == 0;
}
