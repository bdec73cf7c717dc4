#include "bytes.h"

#include <malloc.h>
#include <windows.h>

#include <bcrypt.h>

void ch_wipe(void *data, size_t size) {
    (void)SecureZeroMemory(data, size);
}

void *ch_aligned_alloc(size_t alignment, size_t size) {
    return _aligned_malloc(size, alignment);
}

void ch_aligned_free(void *memory) {
    _aligned_free(memory);
}

bool ch_system_random(void *data, size_t size) {
    return BCryptGenRandom(NULL, data, (ULONG)size, BCRYPT_USE_SYSTEM_PREFERRED_RNG) == 0;
}
