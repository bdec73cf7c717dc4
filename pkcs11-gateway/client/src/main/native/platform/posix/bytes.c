#include "bytes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

void ch_wipe(void *data, size_t size) {
    explicit_bzero(data, size);
}

void *ch_aligned_alloc(size_t alignment, size_t size) {
    return aligned_alloc(alignment, size);
}

void ch_aligned_free(void *memory) {
    free(memory);
}

bool ch_system_random(void *data, size_t size) {
    return getrandom(data, size, GRND_NONBLOCK) == (ssize_t)size;
}
