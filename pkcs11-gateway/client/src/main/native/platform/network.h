/* Stream sockets. Functions that fail set errno, to EAGAIN after a timeout. */
#ifndef CRATON_NETWORK_H
#define CRATON_NETWORK_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* Keep-alives stop firewalls from dropping an idle connection, and detect a dead one within 90 seconds. */
#define CH_KEEP_ALIVE_IDLE_S 45
#define CH_KEEP_ALIVE_EVERY_S 15
#define CH_KEEP_ALIVE_PROBES 3

/* An IP address with a port. Unused bytes are zero. */
struct ch_address {
    _Alignas(8) uint8_t bytes[32];
    uint32_t size;
};

/* Belongs to one thread at a time, but any thread may call ch_socket_interrupt. */
struct ch_socket {
    atomic_int fd; /* -1 if closed */
    /* Identifies the socket, so that a descriptor that the application closed and reused is left alone. */
    uint64_t device;
    uint64_t inode;
    uint32_t receive_timeout_ms;
    uint32_t send_timeout_ms;
};

#define CH_SOCKET_CLOSED {.fd = -1}

/* Whether this platform has Unix sockets to a gateway. */
extern const bool ch_has_local_sockets;

bool ch_is_ip_address(const char *host);
/* Stores up to `most` addresses and returns their number. */
unsigned ch_resolve(const char *host, const char *port, struct ch_address *addresses, unsigned most);

/* The socket must be closed. It gets timeout_ms for both directions. */
bool ch_socket_connect_local(struct ch_socket *socket, const char *path, uint32_t timeout_ms);
/* The same with TCP, without Nagle's algorithm and with keep-alives. The deadline is for connecting. */
bool ch_socket_connect(struct ch_socket *socket, const struct ch_address *address, uint64_t deadline, uint32_t timeout_ms);
bool ch_socket_set_receive_timeout(struct ch_socket *socket, uint32_t timeout_ms);
bool ch_socket_set_send_timeout(struct ch_socket *socket, uint32_t timeout_ms);

/* Like send(2) and recv(2). They raise no signal, but may fail with EINTR. */
ssize_t ch_socket_send(struct ch_socket *socket, const void *data, size_t size);
ssize_t ch_socket_receive(struct ch_socket *socket, void *data, size_t size);
/* Whether data or the end of the stream has arrived. Does not wait. */
bool ch_socket_is_readable(struct ch_socket *socket);
/* The next byte, which stays unread, or -1. Does not wait. */
int ch_socket_peek(struct ch_socket *socket);
void ch_socket_end_sending(struct ch_socket *socket);

static inline bool ch_socket_is_open(const struct ch_socket *socket) {
    return atomic_load(&socket->fd) >= 0;
}

/* Whether it is open, and its descriptor is still the one that we opened. */
bool ch_socket_is_ours(const struct ch_socket *socket);
/* Ends the stream in both directions, which wakes the thread that waits on it. */
void ch_socket_interrupt(struct ch_socket *socket);
/* Takes no lock, and leaves the stream of a parent process intact. Accepts a closed socket. */
void ch_socket_close(struct ch_socket *socket);

#endif
