/* Memory for secrets, aligned memory and random bytes. */
#ifndef CRATON_BYTES_H
#define CRATON_BYTES_H

#include <stdbool.h>
#include <stddef.h>

/* Overwrites with zeros, even if the memory is never read again. */
void ch_wipe(void *data, size_t size);

/* size must be a multiple of alignment. NULL if out of memory. */
void *ch_aligned_alloc(size_t alignment, size_t size);
void ch_aligned_free(void *memory);

/* At most 256 bytes from the operating system. Does not wait for entropy. */
bool ch_system_random(void *data, size_t size);

#endif
