#include "integrity.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "file.h"
#include "sha256.h"

/*
 * Not a secret: the check detects corruption and mismatched files. Anyone who can write both files can forge a match.
 */
static const char KEY[] = "craton-hsm-integrity";

#define TAG_DIGITS ((size_t)2 * CH_SHA256_BYTES)

static void begin_keyed(struct ch_sha256 *hash, uint8_t pad) {
    uint8_t block[CH_SHA256_BLOCK];
    memset(block, pad, sizeof block);
    for (size_t i = 0; i < sizeof KEY - 1; i++) {
        block[i] ^= (uint8_t)KEY[i];
    }
    ch_sha256_begin(hash);
    ch_sha256_add(hash, block, sizeof block);
}

/* Computes the HMAC-SHA-256 (FIPS 198-1) of the rest of the file, in hexadecimal. */
static bool tag_of(FILE *file, char digits[TAG_DIGITS + 1]) {
    struct ch_sha256 hash;
    uint8_t digest[CH_SHA256_BYTES];
    uint8_t part[16384];
    size_t got;
    begin_keyed(&hash, 0x36);
    while ((got = fread(part, 1, sizeof part, file)) > 0) {
        ch_sha256_add(&hash, part, got);
    }
    ch_sha256_end(&hash, digest);
    begin_keyed(&hash, 0x5c);
    ch_sha256_add(&hash, digest, sizeof digest);
    ch_sha256_end(&hash, digest);
    for (unsigned i = 0; i < CH_SHA256_BYTES; i++) {
        (void)snprintf(digits + (size_t)2 * i, 3, "%02x", digest[i]);
    }
    return !ferror(file);
}

static bool fits(FILE *sidecar, const char *path) {
    char wanted[TAG_DIGITS];
    char found[TAG_DIGITS + 1];
    FILE *file = ch_file_open(path);
    bool same = file != NULL && fread(wanted, sizeof wanted, 1, sidecar) == 1 && tag_of(file, found) && memcmp(wanted, found, sizeof wanted) == 0;
    if (file != NULL) {
        (void)fclose(file);
    }
    return same;
}

static FILE *open_sidecar(const char *library) {
    char name[CH_PATH_BYTES];
    int length = snprintf(name, sizeof name, "%s.hmac", library);
    if (length < 0 || (size_t)length >= sizeof name) {
        errno = ENOENT; /* no file can have that name */
        return NULL;
    }
    return ch_file_open(name);
}

enum ch_integrity ch_integrity_of(const char *library) {
    char target[CH_PATH_BYTES];
    FILE *sidecar = open_sidecar(library);
    int error = sidecar == NULL ? errno : 0;
    /* After a chroot or a change of user, the process may no longer find the library itself. */
    if ((error == ENOENT || error == EACCES) && !ch_path_resolve(library, target)) {
        return CH_UNCHECKED;
    }
    /* Programs are often configured with a symbolic link to the library. */
    if (error == ENOENT) {
        sidecar = open_sidecar(target);
        error = sidecar == NULL ? errno : 0;
        if (error == ENOENT) {
            return CH_UNCHECKED;
        }
    }
    if (sidecar == NULL) {
        fprintf(stderr, "craton-hsm: cannot read the .hmac file of %s: %s\n", library, ch_error_text(error));
        return CH_CHANGED;
    }
    bool holds = fits(sidecar, library);
    (void)fclose(sidecar);
    if (!holds) {
        fprintf(stderr, "craton-hsm: %s does not match its .hmac file; reinstall the library\n", library);
    }
    return holds ? CH_INTACT : CH_CHANGED;
}

enum ch_integrity ch_integrity_check(void) {
    char self[CH_PATH_BYTES];
    return ch_library_path(self) ? ch_integrity_of(self) : CH_UNCHECKED;
}
