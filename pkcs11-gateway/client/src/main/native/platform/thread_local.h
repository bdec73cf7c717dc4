/* Declares a variable that each thread has a copy of. */
#ifndef CH_THREAD_LOCAL_H
#define CH_THREAD_LOCAL_H

#include <stdlib.h> /* defines __GLIBC__ */

#ifdef __GLIBC__
/* Otherwise glibc allocates memory when a thread first uses the variable. */
#define CH_THREAD_LOCAL _Thread_local __attribute__((tls_model("initial-exec")))
#else
/* musl's dlopen rejects the initial-exec model. */
#define CH_THREAD_LOCAL _Thread_local
#endif

#endif
