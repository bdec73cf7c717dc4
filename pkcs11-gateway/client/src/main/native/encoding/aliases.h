/*
 * Object handles for applications whose CK_ULONG has 32 bits. The cluster's handles have 64. That of a token object is
 * small in practice and stays as it is, so it is equal in all processes. Any other gets an alias with the high bit set.
 * Where CK_ULONG has 64 bits, no handle needs an alias. Thread-safe.
 */
#ifndef CRATON_ALIASES_H
#define CRATON_ALIASES_H

#include <stdbool.h>
#include <stdint.h>

#include "lock.h"
#include "pkcs11.h"

/* This many take about 250 MiB. */
#define CH_MAX_ALIASES (1U << 22)

struct ch_alias;
struct ch_alias_buckets;

struct ch_aliases {
    ch_mutex lock;
    struct ch_alias_buckets *buckets; /* NULL until the first alias */
    uint32_t count;
    uint32_t last; /* the number in the latest alias; a number is used again only after 2^31 others */
};

static inline bool ch_is_session_object(uint64_t object) {
    return (object & 1) != 0;
}

void ch_aliases_init(struct ch_aliases *aliases);
void ch_aliases_free(struct ch_aliases *aliases);

/*
 * The application's handle of an object; always the same one. A new alias joins the list *owner, unless owner is NULL.
 * Returns CKR_HOST_MEMORY without memory or above CH_MAX_ALIASES.
 */
CK_RV ch_alias_of(struct ch_aliases *aliases, uint32_t slot, uint64_t object, struct ch_alias **owner, CK_OBJECT_HANDLE *handle);
/* The cluster's handle. For an unknown alias, one that no object has. */
uint64_t ch_alias_resolve(struct ch_aliases *aliases, CK_OBJECT_HANDLE handle);
/* Call when the object is destroyed. */
void ch_alias_drop(struct ch_aliases *aliases, uint32_t slot, uint64_t object);
/* Call when the session that has this list ends. */
void ch_aliases_drop_owned(struct ch_aliases *aliases, struct ch_alias **owner);

#endif
