#include "remote.h"

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <resolv.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "library.h"

/* Minimum interval between DNS lookups of a name whose addresses fail. */
#define LOOK_UP_EVERY_MS 5000
/* Keep-alives stop firewalls from dropping an idle connection, and detect a dead one within 90 seconds. */
#define KEEP_ALIVE_IDLE_S 45
#define KEEP_ALIVE_EVERY_S 15
#define KEEP_ALIVE_PROBES 3

bool ch_is_remote(const char *gateway) {
    return strncmp(gateway, CH_REMOTE_PREFIX, sizeof CH_REMOTE_PREFIX - 1) == 0;
}

static bool copy(char *target, size_t room, const char *from, size_t size) {
    if (size == 0 || size >= room) {
        return false;
    }
    memcpy(target, from, size);
    target[size] = '\0';
    return true;
}

bool ch_remote_parse(const char *gateway, char host[CH_HOST_BYTES], char port[CH_PORT_BYTES]) {
    if (!ch_is_remote(gateway)) {
        return false;
    }
    const char *name = gateway + sizeof CH_REMOTE_PREFIX - 1;
    const char *colon = strrchr(name, ':');
    if (colon == NULL || !copy(port, CH_PORT_BYTES, colon + 1, strlen(colon + 1))
        || strspn(port, "0123456789") != strlen(port) || atoi(port) < 1 || atoi(port) > 65535) {
        return false;
    }
    size_t size = (size_t)(colon - name);
    if (size > 2 && name[0] == '[' && name[size - 1] == ']') {
        return copy(host, CH_HOST_BYTES, name + 1, size - 2);
    }
    return copy(host, CH_HOST_BYTES, name, size) && strpbrk(host, ":[]/@ ") == NULL;
}

struct ch_remote *ch_remotes_new(const struct ch_config *config) {
    struct ch_remote *remotes = calloc(CH_MAX_KNOWN, sizeof *remotes);
    for (unsigned i = 0; remotes != NULL && i < CH_MAX_KNOWN; i++) {
        (void)pthread_mutex_init(&remotes[i].lock, NULL);
    }
    for (unsigned i = 0; remotes != NULL && i < config->nodes; i++) {
        (void)ch_remote_parse(config->sockets[i], remotes[i].host, remotes[i].port); /* no effect for a Unix socket */
    }
    return remotes;
}

void ch_remotes_free(struct ch_remote *remotes) {
    for (unsigned i = 0; remotes != NULL && i < CH_MAX_KNOWN; i++) {
        (void)pthread_mutex_destroy(&remotes[i].lock);
    }
    free(remotes);
}

void ch_remote_name(struct ch_remote *remote, const char *gateway) {
    memcpy(remote->name, gateway, strlen(gateway) + 1);
    (void)ch_remote_parse(gateway, remote->host, remote->port);
}

static socklen_t size_of(const struct sockaddr_storage *address) {
    return address->ss_family == AF_INET6 ? sizeof(struct sockaddr_in6) : sizeof(struct sockaddr_in);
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
        && set_number(fd, IPPROTO_TCP, TCP_KEEPIDLE, KEEP_ALIVE_IDLE_S) && set_number(fd, IPPROTO_TCP, TCP_KEEPINTVL, KEEP_ALIVE_EVERY_S)
        && set_number(fd, IPPROTO_TCP, TCP_KEEPCNT, KEEP_ALIVE_PROBES);
}

static int connect_to(const struct sockaddr_storage *address, uint64_t deadline) {
    int fd = socket(address->ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) {
        return -1;
    }
    int rc = connect(fd, (const struct sockaddr *)address, size_of(address));
    if ((rc == 0 || ((errno == EINPROGRESS || errno == EINTR) && await_connected(fd, deadline))) && prepare(fd)) {
        return fd;
    }
    int why = errno;
    (void)close(fd);
    errno = why;
    return -1;
}

/* Tries each address, with an equal part of the time that is left. */
static int connect_any(const struct sockaddr_storage *addresses, unsigned count, uint64_t deadline) {
    int fd = -1;
    for (unsigned i = 0; i < count && fd < 0; i++) {
        uint64_t now = ch_now();
        uint64_t left = deadline > now ? deadline - now : 0;
        fd = connect_to(&addresses[i], now + left / (count - i));
    }
    return fd;
}

/*
 * By default the resolver waits 5 s per name server, several times. Its settings are per thread, so they are shortened
 * for this call and then restored.
 */
static int ask_resolver(const struct ch_remote *remote, const struct addrinfo *hints, struct addrinfo **list) {
    if ((_res.options & RES_INIT) == 0 && res_init() != 0) {
        return EAI_FAIL;
    }
    int wait_s = _res.retrans;
    int rounds = _res.retry;
    _res.retrans = 1;
    _res.retry = 1;
    int rc = getaddrinfo(remote->host, remote->port, hints, list);
    _res.retrans = wait_s;
    _res.retry = rounds;
    return rc;
}

static unsigned look_up(const struct ch_remote *remote, struct sockaddr_storage *addresses) {
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};
    struct addrinfo *list = NULL;
    unsigned found = 0;
    if (ask_resolver(remote, &hints, &list) != 0) {
        return 0;
    }
    for (struct addrinfo *each = list; each != NULL && found < CH_MAX_ADDRESSES; each = each->ai_next) {
        if (each->ai_family == AF_INET || each->ai_family == AF_INET6) {
            memcpy(&addresses[found++], each->ai_addr, each->ai_addrlen);
        }
    }
    freeaddrinfo(list);
    return found;
}

int ch_remote_connect(struct ch_remote *remote, uint32_t timeout_ms) {
    struct sockaddr_storage addresses[CH_MAX_ADDRESSES];
    struct sockaddr_storage latest[CH_MAX_ADDRESSES] = {0};
    (void)pthread_mutex_lock(&remote->lock);
    unsigned known = remote->found;
    bool may_look_up = remote->looked_up == 0 || ch_now() - remote->looked_up >= LOOK_UP_EVERY_MS;
    memcpy(addresses, remote->addresses, sizeof addresses);
    (void)pthread_mutex_unlock(&remote->lock);
    errno = EHOSTUNREACH; /* in case no address is known */
    int fd = connect_any(addresses, known, ch_now() + timeout_ms);
    if (fd >= 0 || !may_look_up) {
        return fd;
    }
    int why = errno;
    unsigned found = look_up(remote, latest);
    bool changed = found > 0 && (found != known || memcmp(latest, addresses, sizeof latest) != 0);
    (void)pthread_mutex_lock(&remote->lock);
    remote->looked_up = ch_now();
    if (changed) {
        memcpy(remote->addresses, latest, sizeof latest);
        remote->found = found;
    }
    (void)pthread_mutex_unlock(&remote->lock);
    errno = why;
    return changed ? connect_any(latest, found, ch_now() + timeout_ms) : -1;
}
