#include "gateways.h"

#include <errno.h>

#include "log.h"
#include "this_process.h"
#include "transport.h"

void ch_gateways_init(struct ch_gateways *gateways, const struct ch_config *config) {
    ch_mutex_init(&gateways->lock);
    atomic_store(&gateways->known, config->nodes);
}

void ch_gateways_free(struct ch_gateways *gateways) {
    ch_mutex_destroy(&gateways->lock);
}

const char *ch_gateway_name(const struct ch_transport *transport, unsigned gateway) {
    return gateway < transport->config.nodes ? transport->config.sockets[gateway] : transport->remotes[gateway].name;
}

bool ch_gateway_is_usable(const struct ch_transport *transport, unsigned gateway) {
    return gateway < transport->config.nodes || atomic_load(&transport->remotes[gateway].is_advertised);
}

unsigned ch_gateways_count(const struct ch_transport *transport) {
    unsigned known = atomic_load(&transport->gateways.known);
    unsigned count = transport->config.nodes;
    for (unsigned i = count; i < known; i++) {
        count += ch_gateway_is_usable(transport, i);
    }
    return count;
}

unsigned ch_gateway_of(unsigned long long route) {
    return (unsigned)(route % CH_MAX_KNOWN);
}

unsigned ch_gateway_after(const struct ch_transport *transport, unsigned gateway) {
    unsigned known = atomic_load(&transport->gateways.known);
    unsigned next = gateway;
    do {
        next = (next + 1) % known;
    } while (next != gateway && !ch_gateway_is_usable(transport, next));
    return next;
}

void ch_gateway_leave(struct ch_transport *transport, unsigned gateway, const char *why) {
    atomic_ullong *route = &transport->gateways.route;
    unsigned next = ch_gateway_after(transport, gateway);
    unsigned long long now = atomic_load(route);
    while (next != gateway && ch_gateway_of(now) == gateway) {
        if (atomic_compare_exchange_weak(route, &now, now - gateway + CH_MAX_KNOWN + next)) {
            ch_log(&transport->config, "%s: %s; switching to %s", ch_gateway_name(transport, gateway), why, ch_gateway_name(transport, next));
            return;
        }
    }
}

void ch_count_move(struct ch_gateways *gateways) {
    (void)atomic_fetch_add(&gateways->route, CH_MAX_KNOWN);
}

void ch_gateway_failed(struct ch_transport *transport, unsigned gateway, const char *how) {
    (void)atomic_fetch_add(&transport->gateways.failures[gateway], 1);
    ch_gateway_leave(transport, gateway, how);
}

/* Returns true, and logs a warning, if the file is not accessible. */
static bool is_inaccessible(const struct ch_config *config, const char *path, bool writes) {
    if (ch_file_is_accessible(path, writes)) {
        return false;
    }
    const char *why = ch_error_text(errno);
    char user[64];
    ch_user_name(user, sizeof user);
    ch_warn(config, "%s: %s (user %s)", path, why, user);
    return true;
}

void ch_gateways_warn_inaccessible(struct ch_transport *transport) {
    const struct ch_config *config = &transport->config;
    const char *files[] = {config->tls_authorities, config->tls_certificate, config->tls_private_key};
    bool found = atomic_load(&transport->gateways.warned);
    for (unsigned i = 0; i < config->nodes && !found; i++) {
        found = !ch_is_remote(config->sockets[i]) && is_inaccessible(config, config->sockets[i], true);
    }
    bool needs_files = transport->secure != NULL && !ch_secure_is_usable(transport->secure);
    for (unsigned i = 0; i < 3 && needs_files && !found; i++) {
        found = is_inaccessible(config, files[i], false);
    }
    atomic_store(&transport->gateways.warned, found);
}
