#include "connection.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "bytes.h"
#include "clock.h"
#include "frame.h"
#include "secure_channel.h"

/* Size of the length prefix of each frame. */
#define PREFIX 4

void ch_connection_close(struct ch_connection *connection) {
    ch_socket_close(&connection->socket);
    ch_secure_free(connection->secure);
    connection->secure = NULL;
}

enum ch_transfer ch_connection_send(struct ch_connection *connection, const uint8_t *frame, size_t size) {
    struct ch_socket *socket = &connection->socket;
    uint64_t start = ch_now();
    size_t sent = 0;
    while (sent < size) {
        ssize_t n = connection->secure == NULL ? ch_socket_send(socket, frame + sent, size - sent)
                                               : ch_secure_send(connection->secure, frame + sent, size - sent);
        if (n > 0) {
            sent += (size_t)n;
        } else if (n < 0 && errno != EINTR) {
            return errno == EAGAIN ? CH_TIMEOUT : CH_BROKEN;
        }
        if (sent < size && ch_now() - start > socket->send_timeout_ms) {
            return CH_TIMEOUT;
        }
    }
    return CH_DONE;
}

static bool make_room(struct ch_reply *reply, size_t capacity) {
    if (capacity <= reply->capacity) {
        return true;
    }
    uint8_t *data = malloc(capacity);
    if (data == NULL) {
        return false;
    }
    memcpy(data, reply->data, reply->size);
    ch_wipe(reply->data, reply->size);
    if (reply->on_heap) {
        free(reply->data);
    }
    reply->data = data;
    reply->capacity = capacity;
    reply->on_heap = true;
    return true;
}

void ch_reply_wipe(struct ch_reply *reply) {
    ch_wipe(reply->data, reply->size);
    if (reply->on_heap) {
        free(reply->data);
    }
    *reply = (struct ch_reply){0};
}

/* Size of the incoming frame as far as it is known, or 0 if its length prefix is invalid. */
static size_t frame_size(const struct ch_reply *reply) {
    if (reply->size < PREFIX) {
        return PREFIX;
    }
    struct ch_reader in;
    ch_reader_init(&in, reply->data, PREFIX);
    size_t length = ch_get_u32(&in);
    return length < CH_REPLY_HEADER_BYTES || length > CH_MAX_FRAME_BYTES ? 0 : PREFIX + length;
}

enum ch_transfer ch_connection_receive(struct ch_connection *connection, struct ch_reply *reply, uint32_t timeout_ms) {
    struct ch_socket *socket = &connection->socket;
    uint64_t start = ch_now();
    if (!ch_socket_set_receive_timeout(socket, timeout_ms)) {
        return CH_BROKEN;
    }
    if (connection->spin_limit_us > 0 && reply->size == 0) {
        ch_spin(&connection->spin, socket, connection->spin_limit_us);
    }
    for (bool first = true;; first = false) {
        size_t wanted = frame_size(reply);
        if (wanted == 0 || reply->size > wanted || !make_room(reply, wanted)) {
            return CH_BROKEN;
        }
        if (reply->size == wanted) {
            return CH_DONE;
        }
        if (!first && ch_now() - start > timeout_ms) {
            return CH_TIMEOUT; /* repeatedly interrupted, or arriving too slowly */
        }
        uint8_t *free_part = reply->data + reply->size;
        size_t room = reply->capacity - reply->size;
        ssize_t n = connection->secure == NULL ? ch_socket_receive(socket, free_part, room) : ch_secure_receive(connection->secure, free_part, room);
        if (n <= 0 && (n == 0 || errno != EINTR)) {
            return n < 0 && errno == EAGAIN ? CH_TIMEOUT : CH_BROKEN;
        }
        reply->size += n > 0 ? (size_t)n : 0;
    }
}
