#include "aliases.h"

#include <stdlib.h>

#define IS_NEEDED (sizeof(CK_OBJECT_HANDLE) < sizeof(uint64_t))
#define ALIAS_BIT 0x80000000U
#define BUCKET_BITS 14
/* Nodes refuse this handle. */
#define NO_OBJECT UINT64_MAX

/* In one chain of each hash table, and in the list of its owner. */
struct ch_alias {
    uint64_t object;
    uint32_t slot;
    uint32_t handle;
    struct ch_alias *next_by_handle;
    struct ch_alias *next_by_object;
    struct ch_alias *next_owned;
    struct ch_alias **owned_from; /* the pointer to it in that list, or NULL */
};

struct ch_alias_buckets {
    struct ch_alias *by_handle[1 << BUCKET_BITS];
    struct ch_alias *by_object[1 << BUCKET_BITS];
};

static size_t bucket_of(uint64_t number) {
    return (size_t)((number * 0x9E3779B97F4A7C15ULL) >> (64 - BUCKET_BITS));
}

/* Both return the pointer to the entry, or to the end of its chain. */
static struct ch_alias **by_handle(struct ch_aliases *aliases, uint32_t handle) {
    struct ch_alias **at = &aliases->buckets->by_handle[bucket_of(handle)];
    while (*at != NULL && (*at)->handle != handle) {
        at = &(*at)->next_by_handle;
    }
    return at;
}

static struct ch_alias **by_object(struct ch_aliases *aliases, uint32_t slot, uint64_t object) {
    struct ch_alias **at = &aliases->buckets->by_object[bucket_of(object)];
    while (*at != NULL && ((*at)->object != object || (*at)->slot != slot)) {
        at = &(*at)->next_by_object;
    }
    return at;
}

/* Session objects always get one, so that a token behaves the same before and after their handles outgrow 31 bits. */
static bool needs_alias(uint64_t object) {
    return IS_NEEDED && (ch_is_session_object(object) || object >= ALIAS_BIT);
}

static struct ch_alias *add(struct ch_aliases *aliases, uint32_t slot, uint64_t object, struct ch_alias **owner) {
    struct ch_alias *alias = aliases->count < CH_MAX_ALIASES ? calloc(1, sizeof *alias) : NULL;
    if (alias == NULL) {
        return NULL;
    }
    alias->object = object;
    alias->slot = slot;
    do { /* applications use all ones for "no handle" */
        alias->handle = ALIAS_BIT | ++aliases->last;
    } while (alias->handle == UINT32_MAX || *by_handle(aliases, alias->handle) != NULL);
    *by_handle(aliases, alias->handle) = alias;
    *by_object(aliases, slot, object) = alias;
    if (owner != NULL) {
        alias->next_owned = *owner;
        alias->owned_from = owner;
        if (*owner != NULL) {
            (*owner)->owned_from = &alias->next_owned;
        }
        *owner = alias;
    }
    aliases->count++;
    return alias;
}

static void drop(struct ch_aliases *aliases, struct ch_alias *alias) {
    *by_handle(aliases, alias->handle) = alias->next_by_handle;
    *by_object(aliases, alias->slot, alias->object) = alias->next_by_object;
    if (alias->owned_from != NULL) {
        *alias->owned_from = alias->next_owned;
    }
    if (alias->next_owned != NULL) {
        alias->next_owned->owned_from = alias->owned_from;
    }
    aliases->count--;
    free(alias);
}

void ch_aliases_init(struct ch_aliases *aliases) {
    ch_mutex_init(&aliases->lock);
}

void ch_aliases_free(struct ch_aliases *aliases) {
    for (size_t i = 0; aliases->count > 0; i++) {
        while (aliases->buckets->by_handle[i] != NULL) {
            drop(aliases, aliases->buckets->by_handle[i]);
        }
    }
    free(aliases->buckets);
    ch_mutex_destroy(&aliases->lock);
}

CK_RV ch_alias_of(struct ch_aliases *aliases, uint32_t slot, uint64_t object, struct ch_alias **owner, CK_OBJECT_HANDLE *handle) {
    if (!needs_alias(object)) {
        *handle = (CK_OBJECT_HANDLE)object;
        return CKR_OK;
    }
    struct ch_alias *alias = NULL;
    ch_lock(&aliases->lock);
    if (aliases->buckets == NULL) {
        aliases->buckets = calloc(1, sizeof *aliases->buckets);
    }
    if (aliases->buckets != NULL) {
        alias = *by_object(aliases, slot, object);
        alias = alias != NULL ? alias : add(aliases, slot, object, owner);
    }
    if (alias != NULL) {
        *handle = alias->handle;
    }
    ch_unlock(&aliases->lock);
    return alias != NULL ? CKR_OK : CKR_HOST_MEMORY;
}

uint64_t ch_alias_resolve(struct ch_aliases *aliases, CK_OBJECT_HANDLE handle) {
    if (!IS_NEEDED || handle < ALIAS_BIT) {
        return handle;
    }
    ch_lock(&aliases->lock);
    const struct ch_alias *alias = aliases->buckets == NULL ? NULL : *by_handle(aliases, (uint32_t)handle);
    uint64_t object = alias == NULL ? NO_OBJECT : alias->object;
    ch_unlock(&aliases->lock);
    return object;
}

void ch_alias_drop(struct ch_aliases *aliases, uint32_t slot, uint64_t object) {
    if (!needs_alias(object)) {
        return;
    }
    ch_lock(&aliases->lock);
    struct ch_alias *alias = aliases->buckets == NULL ? NULL : *by_object(aliases, slot, object);
    if (alias != NULL) {
        drop(aliases, alias);
    }
    ch_unlock(&aliases->lock);
}

void ch_aliases_drop_owned(struct ch_aliases *aliases, struct ch_alias **owner) {
    if (!IS_NEEDED) {
        return;
    }
    ch_lock(&aliases->lock);
    while (*owner != NULL) {
        drop(aliases, *owner);
    }
    ch_unlock(&aliases->lock);
}
