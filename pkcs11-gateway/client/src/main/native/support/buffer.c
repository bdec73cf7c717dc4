#include "buffer.h"

#include <stdlib.h>
#include <string.h>

#include "bytes.h"

bool ch_buffer_append(struct ch_buffer *buffer, const uint8_t *data, size_t size) {
    if (size == 0) {
        return true;
    }
    if (size > buffer->capacity - buffer->size) {
        size_t capacity = buffer->capacity * 2 > buffer->size + size ? buffer->capacity * 2 : buffer->size + size;
        uint8_t *moved = malloc(capacity);
        if (moved == NULL) {
            return false;
        }
        if (buffer->size > 0) {
            memcpy(moved, buffer->data, buffer->size);
            ch_wipe(buffer->data, buffer->size);
        }
        if (!buffer->is_borrowed) {
            free(buffer->data);
        }
        buffer->data = moved;
        buffer->capacity = capacity;
        buffer->is_borrowed = false;
    }
    memcpy(buffer->data + buffer->size, data, size);
    buffer->size += size;
    return true;
}

void ch_buffer_free(struct ch_buffer *buffer) {
    if (buffer->data != NULL) {
        ch_wipe(buffer->data, buffer->size);
        if (!buffer->is_borrowed) {
            free(buffer->data);
        }
    }
    *buffer = (struct ch_buffer){0};
}
