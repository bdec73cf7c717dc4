#include "connection.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "handshake.h"
#include "library.h"
#include "log.h"
#include "remote.h"
#include "secure_channel.h"

/* Size of the length prefix of each frame. */
#define PREFIX 4
/* After this many polls of a millisecond, a thread that waits for a connection goes before the others. */
#define STARVING_POLLS 200

void ch_connections_init(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        atomic_store(&connections[i].fd, -1);
    }
}

/* Whether the descriptor is still the socket that we opened. */
static bool is_ours(const struct ch_connection *connection, int fd) {
    struct stat found;
    return fd >= 0 && fstat(fd, &found) == 0 && S_ISSOCK(found.st_mode) && found.st_dev == connection->device
        && found.st_ino == connection->inode;
}

static void close_ours(struct ch_connection *connection) {
    int fd = atomic_exchange(&connection->fd, -1);
    if (is_ours(connection, fd)) {
        (void)close(fd);
    }
}

static bool set_timeout(struct ch_connection *connection, int fd, int option, uint32_t milliseconds) {
    struct timeval limit = {.tv_sec = milliseconds / 1000, .tv_usec = (suseconds_t)(milliseconds % 1000) * 1000};
    *(option == SO_RCVTIMEO ? &connection->receive_timeout_ms : &connection->send_timeout_ms) = milliseconds;
    return setsockopt(fd, SOL_SOCKET, option, &limit, sizeof limit) == 0;
}

void ch_connection_close(struct ch_connection *connection) {
    close_ours(connection);
    ch_secure_free(connection->secure);
    connection->secure = NULL;
}

static bool connect_local(int fd, const char *path) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int rc;
    memcpy(address.sun_path, path, strlen(path) + 1);
    do {
        rc = connect(fd, (const struct sockaddr *)&address, sizeof address);
    } while (rc != 0 && errno == EINTR);
    return rc == 0;
}

bool ch_socket_open(struct ch_library *library, struct ch_connection *connection, unsigned node, uint32_t timeout_ms) {
    const char *gateway = ch_gateway_name(library, node);
    bool is_remote = ch_is_remote(gateway);
    struct stat made;
    int fd = is_remote ? ch_remote_connect(&library->remotes[node], timeout_ms) : socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return false;
    }
    if (fstat(fd, &made) != 0 || !set_timeout(connection, fd, SO_RCVTIMEO, timeout_ms) || !set_timeout(connection, fd, SO_SNDTIMEO, timeout_ms)
        || !(is_remote || connect_local(fd, gateway))) {
        int why = errno;
        (void)close(fd);
        errno = why;
        return false;
    }
    connection->device = made.st_dev;
    connection->inode = made.st_ino;
    connection->spin_limit_us = is_remote ? 0 : library->config.spin_limit_us;
    atomic_store(&connection->fd, fd);
    return true;
}

/* Performs the mutual TLS handshake if the node is remote. */
static bool secure(struct ch_library *library, struct ch_connection *connection) {
    const struct ch_config *config = &library->config;
    if (!ch_is_remote(ch_gateway_name(library, connection->node))) {
        return true;
    }
    connection->secure = ch_secure_open(
        library->secure, config, atomic_load(&connection->fd), library->remotes[connection->node].host, config->connect_timeout_ms);
    return connection->secure != NULL;
}

/* Connects to a node and performs the handshake. */
static bool connect_node(struct ch_library *library, struct ch_connection *connection, unsigned node) {
    const struct ch_config *config = &library->config;
    connection->node = node;
    connection->failures = atomic_load(&library->gateways.failures[node]);
    if (!ch_socket_open(library, connection, node, config->connect_timeout_ms)) {
        ch_log(config, "%s: %s", ch_gateway_name(library, node), strerror(errno));
        return false;
    }
    uint64_t accepted = ch_now();
    if (!secure(library, connection) || !ch_handshake(library, connection)
        || !set_timeout(connection, atomic_load(&connection->fd), SO_SNDTIMEO, config->attempt_timeout_ms)) {
        /* A refusal comes at once, and a socket's timeout may expire a little early. */
        connection->is_busy |= ch_now() - accepted > config->connect_timeout_ms / 2;
        ch_connection_close(connection);
        return false;
    }
    if (!atomic_exchange(&library->connected, true)) {
        ch_log(config, "connected to %s", ch_gateway_name(library, node));
    }
    return true;
}

bool ch_node_answers(struct ch_library *library, unsigned node) {
    struct ch_connection probe = {.fd = -1};
    bool answers = connect_node(library, &probe, node);
    ch_connection_close(&probe);
    return answers;
}

bool ch_connection_open(struct ch_library *library, struct ch_connection *connection) {
    *connection = (struct ch_connection){.fd = -1, .route = atomic_load(&library->gateways.route)};
    return connect_node(library, connection, ch_gateway_of(connection->route));
}

static bool claim(struct ch_connection *connection, int from) {
    return atomic_load_explicit(&connection->state, memory_order_relaxed) == from
        && atomic_compare_exchange_strong(&connection->state, &from, CH_BUSY);
}

/* The pool index that this thread tries first. Hashing spreads threads over the pool. */
static unsigned first_index(void) {
    uint64_t self = (uint64_t)(uintptr_t)pthread_self();
    return (unsigned)((self * 0x9E3779B97F4A7C15ULL) >> 58) % CH_MAX_CONNECTIONS;
}

/* Whether the connection is still usable: the route is unchanged and its node has not failed since it was opened. */
static bool is_current(struct ch_library *library, const struct ch_connection *connection) {
    return connection->route == atomic_load(&library->gateways.route)
        && connection->failures == atomic_load(&library->gateways.failures[connection->node])
        && is_ours(connection, atomic_load(&connection->fd));
}

static struct ch_connection *claim_any(struct ch_library *library, unsigned first, int state) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        struct ch_connection *connection = &library->connections[(first + i) % CH_MAX_CONNECTIONS];
        if (claim(connection, state)) {
            return connection;
        }
    }
    return NULL;
}

struct ch_connection *ch_connection_idle(struct ch_library *library) {
    struct ch_connection *connection;
    while ((connection = claim_any(library, first_index(), CH_IDLE)) != NULL && !is_current(library, connection)) {
        ch_connection_drop(library, connection);
    }
    return connection;
}

static struct ch_connection *claim_free(struct ch_library *library) {
    unsigned first = first_index();
    struct ch_connection *connection = claim_any(library, first, CH_IDLE);
    return connection == NULL ? claim_any(library, first, CH_EMPTY) : connection;
}

/*
 * Nothing signals a release, so a thread polls while all connections are busy. A thread that makes calls in a loop would
 * always get its own connection back first, so it stands back while another one is starving.
 */
static struct ch_connection *claim_entry(struct ch_library *library, uint64_t deadline) {
    struct ch_connection *connection = NULL;
    unsigned polls = 0;
    while (!ch_closing(library)) {
        if (polls >= STARVING_POLLS || atomic_load_explicit(&library->starving, memory_order_relaxed) == 0) {
            connection = claim_free(library);
        }
        if (connection != NULL || ch_now() >= deadline) {
            break;
        }
        if (++polls == STARVING_POLLS) {
            (void)atomic_fetch_add(&library->starving, 1);
        }
        (void)ch_pause(library, 1);
    }
    if (polls >= STARVING_POLLS) {
        (void)atomic_fetch_sub(&library->starving, 1);
    }
    return connection;
}

/*
 * Claims a pool entry to replace an outdated connection. The old one stays open meanwhile, so that the application
 * always has a connection. If the pool is full, reuses the old entry.
 */
static struct ch_connection *claim_replacement(struct ch_library *library, struct ch_connection *old) {
    struct ch_connection *connection = claim_any(library, first_index(), CH_EMPTY);
    if (connection == NULL) {
        ch_connection_close(old);
    }
    return connection == NULL ? old : connection;
}

struct ch_connection *ch_connection_take(struct ch_library *library, uint64_t deadline, bool *fresh, bool *busy) {
    struct ch_connection *old = claim_entry(library, deadline);
    struct ch_connection *connection = old;
    if (old == NULL) {
        return NULL;
    }
    if (atomic_load(&old->fd) >= 0) {
        if (is_current(library, old)) {
            *fresh = false;
            return old;
        }
        connection = claim_replacement(library, old);
    }
    *fresh = true;
    connection->route = atomic_load(&library->gateways.route);
    unsigned node = ch_gateway_of(connection->route);
    connection->is_prohibited = false;
    connection->is_busy = false;
    bool connected = connect_node(library, connection, node);
    if (connection->is_prohibited) {
        (void)atomic_fetch_or(&library->gateways.prohibited, 1ULL << node);
    } else {
        (void)atomic_fetch_and(&library->gateways.prohibited, ~(1ULL << node));
    }
    if (!connected) {
        *busy = connection->is_busy;
        atomic_store(&old->state, CH_IDLE);
        atomic_store(&connection->state, CH_EMPTY); /* may be the same entry as old */
        ch_gateway_failed(library, node, "cannot be reached");
        return NULL;
    }
    if (connection != old) {
        ch_connection_drop(library, old);
    }
    return connection;
}

void ch_connection_release(struct ch_library *library, struct ch_connection *connection) {
    unsigned long long route = atomic_load(&library->gateways.route);
    if (connection->route == route) {
        atomic_store(&connection->state, CH_IDLE);
        return;
    }
    if (ch_gateway_of(route) != connection->node) {
        ch_count_move(&library->gateways);
    }
    ch_connection_drop(library, connection);
}

void ch_connection_drop(struct ch_library *library, struct ch_connection *connection) {
    (void)library;
    ch_connection_close(connection);
    atomic_store(&connection->state, CH_EMPTY);
}

enum ch_transfer ch_connection_send(struct ch_connection *connection, const uint8_t *frame, size_t size) {
    int fd = atomic_load(&connection->fd);
    uint64_t start = ch_now();
    size_t sent = 0;
    while (sent < size) {
        ssize_t n = connection->secure == NULL ? send(fd, frame + sent, size - sent, MSG_NOSIGNAL)
                                               : ch_secure_send(connection->secure, fd, frame + sent, size - sent);
        if (n > 0) {
            sent += (size_t)n;
        } else if (n < 0 && errno != EINTR) {
            return errno == EAGAIN ? CH_TIMEOUT : CH_BROKEN;
        }
        if (sent < size && ch_now() - start > connection->send_timeout_ms) {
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
    explicit_bzero(reply->data, reply->size);
    if (reply->on_heap) {
        free(reply->data);
    }
    reply->data = data;
    reply->capacity = capacity;
    reply->on_heap = true;
    return true;
}

void ch_reply_wipe(struct ch_reply *reply) {
    explicit_bzero(reply->data, reply->size);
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
    int fd = atomic_load(&connection->fd);
    uint64_t start = ch_now();
    if (timeout_ms != connection->receive_timeout_ms && !set_timeout(connection, fd, SO_RCVTIMEO, timeout_ms)) {
        return CH_BROKEN;
    }
    if (connection->spin_limit_us > 0 && reply->size == 0) {
        ch_spin(&connection->spin, fd, connection->spin_limit_us);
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
        ssize_t n = connection->secure == NULL ? recv(fd, free_part, room, 0) : ch_secure_receive(connection->secure, fd, free_part, room);
        if (n <= 0 && (n == 0 || errno != EINTR)) {
            return n < 0 && errno == EAGAIN ? CH_TIMEOUT : CH_BROKEN;
        }
        reply->size += n > 0 ? (size_t)n : 0;
    }
}

/*
 * Takes the descriptor out of the connection during the shutdown, so that no other thread can close it and let its
 * number be reused.
 */
static void cut(struct ch_connection *connection) {
    int fd = atomic_exchange(&connection->fd, -1);
    int none = -1;
    if (is_ours(connection, fd)) {
        (void)shutdown(fd, SHUT_RDWR);
        if (!atomic_compare_exchange_strong(&connection->fd, &none, fd)) {
            (void)close(fd);
        }
    }
}

void ch_connections_cut(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        if (atomic_load(&connections[i].state) == CH_BUSY) {
            cut(&connections[i]);
        }
    }
}

void ch_connections_close(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        if (atomic_load(&connections[i].fd) >= 0) {
            close_ours(&connections[i]);
        }
    }
}

void ch_connections_free(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        ch_connection_close(&connections[i]);
    }
}
