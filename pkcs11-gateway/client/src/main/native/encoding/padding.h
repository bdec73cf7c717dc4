/* Text in the structures of PKCS#11. */
#ifndef CRATON_PADDING_H
#define CRATON_PADDING_H

#include <string.h>

#include "pkcs11.h"
#include "wire.h"

/* Copies text into a field that PKCS#11 pads with blanks. */
static inline void ch_pad(CK_UTF8CHAR *field, size_t size, struct ch_bytes text) {
    size_t length = text.size < size ? text.size : size;
    memset(field, ' ', size);
    if (length > 0) {
        memcpy(field, text.data, length);
    }
}

#endif
