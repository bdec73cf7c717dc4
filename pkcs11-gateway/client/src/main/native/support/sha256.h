/* SHA-256 (FIPS 180-4, section 6.2). */
#ifndef CRATON_SHA256_H
#define CRATON_SHA256_H

#include <stddef.h>
#include <stdint.h>

#define CH_SHA256_BLOCK 64
#define CH_SHA256_BYTES 32

struct ch_sha256 {
    uint32_t state[8];
    uint64_t bytes;
    uint8_t block[CH_SHA256_BLOCK];
};

void ch_sha256_begin(struct ch_sha256 *hash);
void ch_sha256_add(struct ch_sha256 *hash, const void *data, size_t size);
void ch_sha256_end(struct ch_sha256 *hash, uint8_t digest[CH_SHA256_BYTES]);

#endif
