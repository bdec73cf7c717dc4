/* What the command-line tools share: loading a PKCS#11 module, reading PINs, and exiting on errors. */
#ifndef CRATON_TOOL_H
#define CRATON_TOOL_H

#include "pkcs11.h"

#define MAX_PIN 256
#define MAX_SLOTS 256

struct pin {
    unsigned char bytes[MAX_PIN + 5]; /* with a byte order mark and CR LF */
    CK_ULONG size;
};

/* The only places for PINs, so that stop can wipe them. */
extern struct pin so_pin;
extern struct pin user_pin;

/*
 * Reads the first line of the file, without a byte order mark and the line ending. It must be UTF-8, unless the path
 * begins with "raw:": version 1.0.0 has set PINs of any bytes.
 */
void read_pin(const char *path, struct pin *pin);
void wipe_pins(void);

/* Prints the message and exits with code 1. Any thread may call it. */
__attribute__((format(printf, 1, 2), noreturn)) void stop(const char *format, ...);
/* Stops unless rv is CKR_OK. */
void check(CK_RV rv, const char *what);

CK_FUNCTION_LIST *load_module(const char *path);
/* The label must be at most 32 bytes long. */
void pad_label(const char *label, CK_UTF8CHAR padded[32]);

#endif
