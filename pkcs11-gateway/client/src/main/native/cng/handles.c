#include "handles.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "bytes.h"
#include "lock.h"

#define BUCKETS 1021

struct buffer {
    struct entry entry;
    max_align_t content[];
};

static ch_mutex lock;
static struct entry *buckets[BUCKETS];
/* Small numbers stay invalid, because wrong handles tend to be small. */
static atomic_uintptr_t last_handle = 0xc0000000;

/* The pointer to the entry, or to the end of its chain. The caller holds the lock. */
static struct entry **find(enum kind kind, uintptr_t handle) {
    struct entry **at = &buckets[handle % BUCKETS];
    while (*at != NULL && ((*at)->handle != handle || (*at)->kind != kind)) {
        at = &(*at)->next;
    }
    return at;
}

void *entry_new(enum kind kind, size_t size, void (*end)(struct entry *entry)) {
    struct entry *entry = calloc(1, size);
    if (entry != NULL) {
        *entry = (struct entry){.kind = kind, .size = size, .end = end, .references = 1};
    }
    return entry;
}

uintptr_t entry_publish(struct entry *entry, const void *address) {
    uintptr_t handle = address != NULL ? (uintptr_t)address : ++last_handle;
    entry->handle = handle;
    ch_lock(&lock);
    *find(entry->kind, handle) = entry;
    ch_unlock(&lock);
    return handle;
}

void *entry_retain(enum kind kind, uintptr_t handle) {
    ch_lock(&lock);
    struct entry *entry = *find(kind, handle);
    if (entry != NULL) {
        entry->references++;
    }
    ch_unlock(&lock);
    return entry;
}

void entry_release(void *retained) {
    struct entry *entry = retained;
    if (entry == NULL) {
        return;
    }
    ch_lock(&lock);
    bool is_last = --entry->references == 0;
    ch_unlock(&lock);
    if (is_last) {
        if (entry->end != NULL) {
            entry->end(entry);
        }
        ch_wipe(entry, entry->size);
        free(entry);
    }
}

bool entry_close(enum kind kind, uintptr_t handle) {
    ch_lock(&lock);
    struct entry **at = find(kind, handle);
    struct entry *entry = *at;
    bool is_known = entry != NULL;
    if (is_known) {
        *at = entry->next;
    }
    ch_unlock(&lock);
    entry_release(entry);
    return is_known;
}

void *buffer_new(size_t size) {
    struct buffer *buffer = entry_new(BUFFER, sizeof *buffer + size, NULL);
    return buffer == NULL ? NULL : (void *)entry_publish(&buffer->entry, buffer->content);
}
