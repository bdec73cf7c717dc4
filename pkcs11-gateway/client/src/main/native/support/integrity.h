/* Integrity check of the library file against the HMAC-SHA-256 in FILE.hmac (written by bin/craton-integrity). */
#ifndef CRATON_INTEGRITY_H
#define CRATON_INTEGRITY_H

enum ch_integrity {
    CH_INTACT,
    CH_CHANGED,
    CH_UNCHECKED, /* there is no FILE.hmac, or the process cannot see FILE */
};

/* Reports a mismatch on standard error. */
enum ch_integrity ch_integrity_of(const char *library);
/* The same for the library that contains this code. */
enum ch_integrity ch_integrity_check(void);

#endif
