/* The types behind the interfaces in platform/, for Windows. windows.h stays out: its macros clash with PKCS#11. */
#ifndef CRATON_PLATFORM_TYPES_H
#define CRATON_PLATFORM_TYPES_H

/* SRWLOCK, CONDITION_VARIABLE and INIT_ONCE are one pointer each, which is NULL at first. */
typedef struct { void *state; } ch_mutex;
typedef struct { void *state; } ch_condition;
typedef struct { void *state; } ch_once;

#define CH_ONCE_INIT {0}
#define CH_PATH_SEPARATOR '\\'
#define CH_PRINTF gnu_printf

#endif
