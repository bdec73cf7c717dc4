/* The table of everything that callers hold. A handle is looked up and never dereferenced, so a wrong one is harmless. */
#ifndef CRATON_HANDLES_H
#define CRATON_HANDLES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum kind { PROVIDER, KEY, SECRET, BUFFER, ENUMERATION };

/* The first member of each structure that has a handle. The structure is wiped when it is freed. */
struct entry {
    enum kind kind;
    size_t size;
    void (*end)(struct entry *entry); /* may be NULL */
    uintptr_t handle;
    unsigned references; /* one is the table's */
    struct entry *next;
};

/* A zeroed structure of `size` bytes with one reference, not yet in the table. NULL if out of memory. */
void *entry_new(enum kind kind, size_t size, void (*end)(struct entry *entry));
/* Gives the caller's reference to the table. The handle is `address` or, if that is NULL, a number never used before. */
uintptr_t entry_publish(struct entry *entry, const void *address);
/* The entry with another reference, or NULL. */
void *entry_retain(enum kind kind, uintptr_t handle);
/* Accepts NULL. */
void entry_release(void *entry);
/* Ends the handle. The entry is freed once no call uses it. Returns false for an unknown handle. */
bool entry_close(enum kind kind, uintptr_t handle);

/* Zeroed memory for a result that the caller frees with FreeBuffer. NULL if out of memory. */
void *buffer_new(size_t size);

#endif
