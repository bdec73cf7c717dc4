#include "network.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <resolv.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "clock.h"

const bool ch_has_local_sockets = true;

bool ch_is_ip_address(const char *host) {
    uint8_t address[16];
    return inet_pton(AF_INET, host, address) == 1 || inet_pton(AF_INET6, host, address) == 1;
}

/*
 * By default the resolver waits 5 s per name server, several times. Its settings are per thread, so they are shortened
 * for this call and then restored.
 */
static int ask_resolver(const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **list) {
    if ((_res.options & RES_INIT) == 0 && res_init() != 0) {
        return EAI_FAIL;
    }
    int wait_s = _res.retrans;
    int rounds = _res.retry;
    _res.retrans = 1;
    _res.retry = 1;
    int rc = getaddrinfo(host, port, hints, list);
    _res.retrans = wait_s;
    _res.retry = rounds;
    return rc;
}

unsigned ch_resolve(const char *host, const char *port, struct ch_address *addresses, unsigned most) {
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};
    struct addrinfo *list = NULL;
    unsigned found = 0;
    if (ask_resolver(host, port, &hints, &list) != 0) {
        return 0;
    }
    for (struct addrinfo *each = list; each != NULL && found < most; each = each->ai_next) {
        if (each->ai_family == AF_INET || each->ai_family == AF_INET6) {
            memcpy(addresses[found].bytes, each->ai_addr, each->ai_addrlen);
            addresses[found++].size = each->ai_addrlen;
        }
    }
    freeaddrinfo(list);
    return found;
}

static bool set_timeout(int fd, int option, uint32_t milliseconds) {
    struct timeval limit = {.tv_sec = milliseconds / 1000, .tv_usec = (suseconds_t)(milliseconds % 1000) * 1000};
    return setsockopt(fd, SOL_SOCKET, option, &limit, sizeof limit) == 0;
}

static bool set_timeouts(int fd, uint32_t milliseconds) {
    return set_timeout(fd, SO_RCVTIMEO, milliseconds) && set_timeout(fd, SO_SNDTIMEO, milliseconds);
}

/* Keeps the descriptor if it is connected, and closes it otherwise. */
static bool adopt(struct ch_socket *socket, int fd, bool is_connected, uint32_t timeout_ms) {
    struct stat made;
    if (!is_connected || fstat(fd, &made) != 0) {
        int why = errno;
        (void)close(fd);
        errno = why;
        return false;
    }
    socket->device = made.st_dev;
    socket->inode = made.st_ino;
    socket->receive_timeout_ms = timeout_ms;
    socket->send_timeout_ms = timeout_ms;
    atomic_store(&socket->fd, fd);
    return true;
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

bool ch_socket_connect_local(struct ch_socket *local, const char *path, uint32_t timeout_ms) {
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    return fd >= 0 && adopt(local, fd, set_timeouts(fd, timeout_ms) && connect_local(fd, path), timeout_ms);
}

/* Waits for the connection to be established. Sets errno on failure. */
static bool await_connected(int fd, uint64_t deadline) {
    struct pollfd wait = {.fd = fd, .events = POLLOUT};
    for (;;) {
        uint64_t now = ch_now();
        int rc = poll(&wait, 1, deadline > now ? (int)(deadline - now) : 0);
        if (rc > 0) {
            int error = 0;
            socklen_t size = sizeof error;
            if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) == 0) {
                errno = error;
            }
            return errno == 0;
        }
        if (rc == 0 || errno != EINTR) {
            errno = rc == 0 ? ETIMEDOUT : errno;
            return false;
        }
    }
}

static bool set_number(int fd, int level, int option, int value) {
    return setsockopt(fd, level, option, &value, sizeof value) == 0;
}

/* Switches the socket to blocking mode and enables TCP_NODELAY and keep-alives. */
static bool prepare(int fd) {
    return fcntl(fd, F_SETFL, 0) == 0 && set_number(fd, IPPROTO_TCP, TCP_NODELAY, 1) && set_number(fd, SOL_SOCKET, SO_KEEPALIVE, 1)
        && set_number(fd, IPPROTO_TCP, TCP_KEEPIDLE, CH_KEEP_ALIVE_IDLE_S) && set_number(fd, IPPROTO_TCP, TCP_KEEPINTVL, CH_KEEP_ALIVE_EVERY_S)
        && set_number(fd, IPPROTO_TCP, TCP_KEEPCNT, CH_KEEP_ALIVE_PROBES);
}

bool ch_socket_connect(struct ch_socket *remote, const struct ch_address *address, uint64_t deadline, uint32_t timeout_ms) {
    struct sockaddr_storage peer;
    memcpy(&peer, address->bytes, sizeof address->bytes);
    int fd = socket(peer.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) {
        return false;
    }
    bool is_connected = connect(fd, (const struct sockaddr *)&peer, address->size) == 0
        || ((errno == EINPROGRESS || errno == EINTR) && await_connected(fd, deadline));
    return adopt(remote, fd, is_connected && prepare(fd) && set_timeouts(fd, timeout_ms), timeout_ms);
}

bool ch_socket_set_receive_timeout(struct ch_socket *socket, uint32_t timeout_ms) {
    if (timeout_ms == socket->receive_timeout_ms) {
        return true;
    }
    socket->receive_timeout_ms = timeout_ms;
    return set_timeout(atomic_load(&socket->fd), SO_RCVTIMEO, timeout_ms);
}

bool ch_socket_set_send_timeout(struct ch_socket *socket, uint32_t timeout_ms) {
    socket->send_timeout_ms = timeout_ms;
    return set_timeout(atomic_load(&socket->fd), SO_SNDTIMEO, timeout_ms);
}

ssize_t ch_socket_send(struct ch_socket *socket, const void *data, size_t size) {
    return send(atomic_load(&socket->fd), data, size, MSG_NOSIGNAL);
}

ssize_t ch_socket_receive(struct ch_socket *socket, void *data, size_t size) {
    return recv(atomic_load(&socket->fd), data, size, 0);
}

bool ch_socket_is_readable(struct ch_socket *socket) {
    struct pollfd wait = {.fd = atomic_load(&socket->fd), .events = POLLIN};
    return poll(&wait, 1, 0) > 0;
}

int ch_socket_peek(struct ch_socket *socket) {
    uint8_t next;
    return recv(atomic_load(&socket->fd), &next, 1, MSG_PEEK | MSG_DONTWAIT) == 1 ? next : -1;
}

void ch_socket_end_sending(struct ch_socket *socket) {
    (void)shutdown(atomic_load(&socket->fd), SHUT_WR);
}

static bool is_ours(const struct ch_socket *socket, int fd) {
    struct stat found;
    return fd >= 0 && fstat(fd, &found) == 0 && S_ISSOCK(found.st_mode) && found.st_dev == socket->device && found.st_ino == socket->inode;
}

bool ch_socket_is_ours(const struct ch_socket *socket) {
    return is_ours(socket, atomic_load(&socket->fd));
}

/* Takes the descriptor out meanwhile, so that no other thread can close it and let its number be reused. */
void ch_socket_interrupt(struct ch_socket *socket) {
    int fd = atomic_exchange(&socket->fd, -1);
    int none = -1;
    if (is_ours(socket, fd)) {
        (void)shutdown(fd, SHUT_RDWR);
        if (!atomic_compare_exchange_strong(&socket->fd, &none, fd)) {
            (void)close(fd);
        }
    }
}

void ch_socket_close(struct ch_socket *socket) {
    int fd = atomic_exchange(&socket->fd, -1);
    if (is_ours(socket, fd)) {
        (void)close(fd);
    }
}
