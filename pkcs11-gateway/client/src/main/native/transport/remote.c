#include "remote.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "clock.h"

/* Minimum interval between DNS lookups of a name whose addresses fail. */
#define LOOK_UP_EVERY_MS 5000

struct ch_remote *ch_remotes_new(const struct ch_config *config) {
    struct ch_remote *remotes = calloc(CH_MAX_KNOWN, sizeof *remotes);
    for (unsigned i = 0; remotes != NULL && i < CH_MAX_KNOWN; i++) {
        ch_mutex_init(&remotes[i].lock);
    }
    for (unsigned i = 0; remotes != NULL && i < config->nodes; i++) {
        (void)ch_remote_parse(config->sockets[i], remotes[i].host, remotes[i].port); /* no effect for a Unix socket */
    }
    return remotes;
}

void ch_remotes_free(struct ch_remote *remotes) {
    for (unsigned i = 0; remotes != NULL && i < CH_MAX_KNOWN; i++) {
        ch_mutex_destroy(&remotes[i].lock);
    }
    free(remotes);
}

void ch_remote_name(struct ch_remote *remote, const char *gateway) {
    memcpy(remote->name, gateway, strlen(gateway) + 1);
    (void)ch_remote_parse(gateway, remote->host, remote->port);
}

/* Tries each address, with an equal part of the time that is left. */
static bool connect_any(struct ch_socket *socket, const struct ch_address *addresses, unsigned count, uint32_t timeout_ms) {
    uint64_t deadline = ch_now() + timeout_ms;
    for (unsigned i = 0; i < count; i++) {
        uint64_t now = ch_now();
        uint64_t left = deadline > now ? deadline - now : 0;
        if (ch_socket_connect(socket, &addresses[i], now + left / (count - i), timeout_ms)) {
            return true;
        }
    }
    return false;
}

bool ch_remote_connect(struct ch_remote *remote, struct ch_socket *socket, uint32_t timeout_ms) {
    struct ch_address addresses[CH_MAX_ADDRESSES];
    struct ch_address latest[CH_MAX_ADDRESSES];
    memset(latest, 0, sizeof latest);
    ch_lock(&remote->lock);
    unsigned known = remote->found;
    bool may_look_up = remote->looked_up == 0 || ch_now() - remote->looked_up >= LOOK_UP_EVERY_MS;
    memcpy(addresses, remote->addresses, sizeof addresses);
    ch_unlock(&remote->lock);
    errno = EHOSTUNREACH; /* in case no address is known */
    bool is_connected = connect_any(socket, addresses, known, timeout_ms);
    if (is_connected || !may_look_up) {
        return is_connected;
    }
    int why = errno;
    unsigned found = ch_resolve(remote->host, remote->port, latest, CH_MAX_ADDRESSES);
    bool changed = found > 0 && (found != known || memcmp(latest, addresses, sizeof latest) != 0);
    ch_lock(&remote->lock);
    remote->looked_up = ch_now();
    if (changed) {
        memcpy(remote->addresses, latest, sizeof latest);
        remote->found = found;
    }
    ch_unlock(&remote->lock);
    errno = why;
    return changed && connect_any(socket, latest, found, timeout_ms);
}
