/* The operations that craton-load repeats. Each of them stops the program if a call fails. */
#ifndef CRATON_WORKLOADS_H
#define CRATON_WORKLOADS_H

#include <stddef.h>
#include <stdint.h>

#include "pkcs11.h"

/* The largest input of an operation, and room for any output: a signature, a tag or padding. */
#define MAX_INPUT_BYTES 65536
#define MAX_OVERHEAD_BYTES 512

/* The state of one operation in one thread. */
struct job {
    CK_FUNCTION_LIST *p11;
    CK_SLOT_ID slot;
    CK_SESSION_HANDLE session;
    CK_ULONG size;   /* input bytes, or the number of keys to choose from */
    uint64_t serial; /* starts at a random value and grows with each call, so that IVs and derived keys differ */
    CK_OBJECT_HANDLE key;
    CK_OBJECT_HANDLE public_key;
    CK_BYTE prepared[MAX_OVERHEAD_BYTES]; /* a signature to verify, or a key to unwrap */
    CK_ULONG prepared_size;
    CK_OBJECT_HANDLE *token_objects; /* to be destroyed after the measurement */
    size_t token_object_count;
};

struct workload {
    const char *name;
    const char *description;
    void (*prepare)(struct job *job); /* NULL if there is nothing to prepare */
    void (*run)(struct job *job);
};

/* Ends with an entry whose name is NULL. */
extern const struct workload workloads[];

CK_SESSION_HANDLE open_session(const struct job *job);
void destroy_token_objects(struct job *job);

/* The numbered keys are the token keys that "find" searches for. */
void create_numbered_key(const struct job *job, unsigned long number);
CK_ULONG count_keys_numbered(const struct job *job, unsigned long number);
CK_ULONG count_numbered_keys(const struct job *job);

#endif
