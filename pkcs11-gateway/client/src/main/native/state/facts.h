/* Cache of key facts (type, size, usage), so that an operation can be validated without a request. */
#ifndef CRATON_FACTS_H
#define CRATON_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "lock.h"
#include "pkcs11.h"
#include "wire_messages.h"

struct ch_session;

/* Size of the direct-mapped cache: a key evicts the previous key in its entry. A power of two. */
#define CH_FACTS 1024
#define CH_FACTS_LOCKS 16

/* Counts of what this process has done to a token. */
struct ch_facts_epoch {
    uint32_t changes;         /* invalidate the facts of all keys */
    uint32_t closed_sessions; /* invalidate those of session keys */
};

struct ch_facts {
    uint64_t object; /* 0 if the entry is empty */
    uint64_t stamp;  /* the token's version stamp when the facts were fetched */
    struct ch_facts_epoch epoch;
    uint32_t slot;
    struct ch_key_facts_reply facts;
};

struct ch_facts_cache {
    ch_mutex locks[CH_FACTS_LOCKS];
    struct ch_facts entries[CH_FACTS];
};

void ch_facts_init(struct ch_facts_cache *cache);
void ch_facts_free(struct ch_facts_cache *cache);
/* Call when the object is destroyed or changed. */
void ch_facts_forget(struct ch_facts_cache *cache, uint64_t object);
/* Changes whenever the session's cached facts become invalid. Read it before the request that returns facts. */
struct ch_facts_epoch ch_facts_epoch(const struct ch_session *session);
/* Caches the facts in the reply that created a secret key. Does nothing if usage is 0. */
void ch_facts_of_new_key(struct ch_session *session, struct ch_facts_epoch epoch, uint64_t key, uint64_t key_type, uint64_t usage, uint64_t size_bytes);
/* CKR_KEY_HANDLE_INVALID if the session sees no key under that handle. */
CK_RV ch_facts_of_key(struct ch_session *session, uint64_t key, struct ch_key_facts_reply *facts);
/* Asks the gateway whether a key with restricted mechanisms allows this use. kind is a CH_OPERATION_ value. */
CK_RV ch_check_use(struct ch_session *session, uint8_t kind, CK_MECHANISM_TYPE mechanism, uint64_t key);

#endif
