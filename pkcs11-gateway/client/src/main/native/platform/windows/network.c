/*
 * Sockets do not block, and select does the waiting: Winsock leaves a socket in an undefined state when SO_RCVTIMEO
 * expires. Handles of sockets have 32 significant bits, so they fit an int.
 */
#include "network.h"

#include <errno.h>
#include <string.h>
#include <winsock2.h>

#include <mstcpip.h>
#include <ws2tcpip.h>

#include "clock.h"

/* A shutdown by another thread does not end a select, so a waiting thread tries its call again this often. */
#define RETRY_MS 100
/* Older headers of MinGW lack these. */
#ifndef TCP_KEEPCNT
#define TCP_KEEPCNT 16
#endif
#ifndef SIO_TCP_INITIAL_RTO
#define SIO_TCP_INITIAL_RTO _WSAIOW(IOC_VENDOR, 17)
#endif

const bool ch_has_local_sockets = false;

static SOCKET handle_of(const struct ch_socket *socket) {
    return (SOCKET)atomic_load(&socket->fd);
}

static int errno_of(int error) {
    switch (error) {
        case WSAECONNREFUSED:
            return ECONNREFUSED;
        case WSAECONNRESET:
        case WSAECONNABORTED:
            return ECONNRESET;
        case WSAEHOSTUNREACH:
        case WSAENETUNREACH:
            return EHOSTUNREACH;
        case WSAETIMEDOUT:
            return ETIMEDOUT;
        case WSAEACCES:
            return EACCES;
        default:
            return ENETDOWN;
    }
}

bool ch_is_ip_address(const char *host) {
    uint8_t address[16];
    return inet_pton(AF_INET, host, address) == 1 || inet_pton(AF_INET6, host, address) == 1;
}

unsigned ch_resolve(const char *host, const char *port, struct ch_address *addresses, unsigned most) {
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *list = NULL;
    unsigned found = 0;
    if (getaddrinfo(host, port, &hints, &list) != 0) {
        return 0;
    }
    for (struct addrinfo *each = list; each != NULL && found < most; each = each->ai_next) {
        if (each->ai_family == AF_INET || each->ai_family == AF_INET6) {
            memcpy(addresses[found].bytes, each->ai_addr, each->ai_addrlen);
            addresses[found++].size = (uint32_t)each->ai_addrlen;
        }
    }
    freeaddrinfo(list);
    return found;
}

/* Whether the socket became ready or failed in time. */
static bool await(SOCKET handle, bool writes, uint64_t milliseconds) {
    fd_set ready = {1, {handle}}, failed = {1, {handle}};
    struct timeval limit = {(long)(milliseconds / 1000), (long)(milliseconds % 1000 * 1000)};
    return select(0, writes ? NULL : &ready, writes ? &ready : NULL, writes ? &failed : NULL, &limit) > 0;
}

static bool set_number(SOCKET handle, int level, int option, int value) {
    return setsockopt(handle, level, option, (const char *)&value, sizeof value) == 0;
}

/*
 * By default, Windows answers a refused connection with two more attempts, which delays a fail-over by a second. Versions
 * before Windows 10 1709 do not know this setting, or the number of keep-alive probes, and work without them.
 */
static bool prepare(SOCKET handle) {
    struct { USHORT round_trip_ms; UCHAR retransmissions; } no_retries = {0xffff, 0xfe};
    struct tcp_keepalive keep_alive = {TRUE, CH_KEEP_ALIVE_IDLE_S * 1000, CH_KEEP_ALIVE_EVERY_S * 1000};
    u_long does_not_block = TRUE;
    DWORD returned;
    (void)WSAIoctl(handle, SIO_TCP_INITIAL_RTO, &no_retries, sizeof no_retries, NULL, 0, &returned, NULL, NULL);
    (void)set_number(handle, IPPROTO_TCP, TCP_KEEPCNT, CH_KEEP_ALIVE_PROBES);
    return ioctlsocket(handle, (long)FIONBIO, &does_not_block) == 0 && set_number(handle, IPPROTO_TCP, TCP_NODELAY, TRUE)
        && WSAIoctl(handle, SIO_KEEPALIVE_VALS, &keep_alive, sizeof keep_alive, NULL, 0, &returned, NULL, NULL) == 0;
}

/* Returns 0, or the error of Winsock. */
static int connect_within(SOCKET handle, const struct ch_address *address, uint64_t deadline) {
    if (!prepare(handle) || (connect(handle, (const struct sockaddr *)address->bytes, (int)address->size) != 0 && WSAGetLastError() != WSAEWOULDBLOCK)) {
        return WSAGetLastError();
    }
    uint64_t now = ch_now();
    if (!await(handle, true, deadline > now ? deadline - now : 0)) {
        return WSAETIMEDOUT;
    }
    int error = 0;
    int size = sizeof error;
    return getsockopt(handle, SOL_SOCKET, SO_ERROR, (char *)&error, &size) == 0 ? error : WSAGetLastError();
}

bool ch_socket_connect(struct ch_socket *socket, const struct ch_address *address, uint64_t deadline, uint32_t timeout_ms) {
    ADDRESS_FAMILY family;
    memcpy(&family, address->bytes, sizeof family);
    SOCKET handle = WSASocketW(family, SOCK_STREAM, IPPROTO_TCP, NULL, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
    int error = handle == INVALID_SOCKET ? WSAGetLastError() : connect_within(handle, address, deadline);
    if (error != 0) {
        (void)closesocket(handle);
        errno = errno_of(error);
        return false;
    }
    socket->receive_timeout_ms = timeout_ms;
    socket->send_timeout_ms = timeout_ms;
    atomic_store(&socket->fd, (int)handle);
    return true;
}

bool ch_socket_connect_local(struct ch_socket *socket, const char *path, uint32_t timeout_ms) {
    (void)socket;
    (void)path;
    (void)timeout_ms;
    errno = EINVAL;
    return false;
}

bool ch_socket_set_receive_timeout(struct ch_socket *socket, uint32_t timeout_ms) {
    socket->receive_timeout_ms = timeout_ms;
    return true;
}

bool ch_socket_set_send_timeout(struct ch_socket *socket, uint32_t timeout_ms) {
    socket->send_timeout_ms = timeout_ms;
    return true;
}

/* Call after send or recv has failed. Waits and returns true if it should be repeated, and sets errno otherwise. */
static bool may_repeat(struct ch_socket *socket, bool writes, uint64_t deadline) {
    int error = WSAGetLastError();
    uint64_t now = ch_now();
    if (error != WSAEWOULDBLOCK || now >= deadline) {
        errno = error == WSAEWOULDBLOCK ? EAGAIN : errno_of(error);
        return false;
    }
    (void)await(handle_of(socket), writes, deadline - now < RETRY_MS ? deadline - now : RETRY_MS);
    return true;
}

ssize_t ch_socket_send(struct ch_socket *socket, const void *data, size_t size) {
    uint64_t deadline = ch_now() + socket->send_timeout_ms;
    int sent;
    do {
        sent = send(handle_of(socket), data, (int)size, 0);
    } while (sent < 0 && may_repeat(socket, true, deadline));
    return sent;
}

ssize_t ch_socket_receive(struct ch_socket *socket, void *data, size_t size) {
    uint64_t deadline = ch_now() + socket->receive_timeout_ms;
    int received;
    do {
        received = recv(handle_of(socket), data, (int)size, 0);
    } while (received < 0 && may_repeat(socket, false, deadline));
    return received;
}

bool ch_socket_is_readable(struct ch_socket *socket) {
    return ch_socket_is_open(socket) && await(handle_of(socket), false, 0);
}

int ch_socket_peek(struct ch_socket *socket) {
    uint8_t next;
    return recv(handle_of(socket), (char *)&next, 1, MSG_PEEK) == 1 ? next : -1;
}

void ch_socket_end_sending(struct ch_socket *socket) {
    (void)shutdown(handle_of(socket), SD_SEND);
}

/* Programs for Windows do not close handles that they do not own. */
bool ch_socket_is_ours(const struct ch_socket *socket) {
    return ch_socket_is_open(socket);
}

/* Takes the handle out meanwhile, so that no other thread can close it and let its number be reused. */
void ch_socket_interrupt(struct ch_socket *socket) {
    int fd = atomic_exchange(&socket->fd, -1);
    int none = -1;
    if (fd >= 0) {
        (void)shutdown((SOCKET)fd, SD_BOTH);
        if (!atomic_compare_exchange_strong(&socket->fd, &none, fd)) {
            (void)closesocket((SOCKET)fd);
        }
    }
}

void ch_socket_close(struct ch_socket *socket) {
    int fd = atomic_exchange(&socket->fd, -1);
    if (fd >= 0) {
        (void)closesocket((SOCKET)fd);
    }
}
