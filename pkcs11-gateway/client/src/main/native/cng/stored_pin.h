/* The user PIN, and the file in which DPAPI protects it. */
#ifndef CRATON_STORED_PIN_H
#define CRATON_STORED_PIN_H

#include <stdbool.h>

#include "config.h"

#define MAX_PIN_BYTES 256

/* UTF-8. Empty if there is none. Wipe it after use. */
struct pin {
    char text[MAX_PIN_BYTES + 1];
};

/* Returns false if there is no usable file. Warns unless it is missing. */
bool stored_pin_read(const struct ch_config *config, struct pin *pin);
/*
 * Replaces the file in one step. It gets the permissions of the private key for TLS. Any user of this machine who can
 * read it can decrypt it. Returns 0, or an error of Windows.
 */
unsigned long stored_pin_write(const struct ch_config *config, const struct pin *pin);

#endif
