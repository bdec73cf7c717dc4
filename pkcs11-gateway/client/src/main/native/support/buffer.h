/* A growable byte buffer that wipes all memory it has used. It may start in borrowed memory and move to the heap. */
#ifndef CRATON_BUFFER_H
#define CRATON_BUFFER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct ch_buffer {
    uint8_t *data;
    size_t size;
    size_t capacity;
    bool is_borrowed; /* data is not ours to free */
};

/* Returns false, leaving the buffer unchanged, if out of memory. */
bool ch_buffer_append(struct ch_buffer *buffer, const uint8_t *data, size_t size);
void ch_buffer_free(struct ch_buffer *buffer);

#endif
