/* The types behind the interfaces in platform/, for Linux. */
#ifndef CRATON_PLATFORM_TYPES_H
#define CRATON_PLATFORM_TYPES_H

#include <pthread.h>

typedef pthread_mutex_t ch_mutex;
typedef pthread_cond_t ch_condition;
typedef pthread_once_t ch_once;

#define CH_ONCE_INIT PTHREAD_ONCE_INIT
#define CH_PATH_SEPARATOR '/'
#define CH_PRINTF printf

#endif
