#include "gateways.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "frame.h"
#include "library.h"
#include "log.h"
#include "remote.h"
#include "secure_context.h"

void ch_gateways_init(struct ch_gateways *gateways, const struct ch_config *config) {
    (void)pthread_mutex_init(&gateways->lock, NULL);
    atomic_store(&gateways->known, config->nodes);
}

void ch_gateways_free(struct ch_gateways *gateways) {
    (void)pthread_mutex_destroy(&gateways->lock);
}

const char *ch_gateway_name(const struct ch_library *library, unsigned gateway) {
    return gateway < library->config.nodes ? library->config.sockets[gateway] : library->remotes[gateway].name;
}

static bool may_be_used(const struct ch_library *library, unsigned gateway) {
    return gateway < library->config.nodes || atomic_load(&library->remotes[gateway].is_advertised);
}

unsigned ch_gateways_count(const struct ch_library *library) {
    unsigned known = atomic_load(&library->gateways.known);
    unsigned count = library->config.nodes;
    for (unsigned i = count; i < known; i++) {
        count += may_be_used(library, i);
    }
    return count;
}

unsigned ch_gateway_of(unsigned long long route) {
    return (unsigned)(route % CH_MAX_KNOWN);
}

unsigned ch_gateway_after(const struct ch_library *library, unsigned gateway) {
    unsigned known = atomic_load(&library->gateways.known);
    unsigned next = gateway;
    do {
        next = (next + 1) % known;
    } while (next != gateway && !may_be_used(library, next));
    return next;
}

void ch_gateway_leave(struct ch_library *library, unsigned gateway, const char *why) {
    atomic_ullong *route = &library->gateways.route;
    unsigned next = ch_gateway_after(library, gateway);
    unsigned long long now = atomic_load(route);
    while (next != gateway && ch_gateway_of(now) == gateway) {
        if (atomic_compare_exchange_weak(route, &now, now - gateway + CH_MAX_KNOWN + next)) {
            ch_log(&library->config, "%s: %s; switching to %s", ch_gateway_name(library, gateway), why, ch_gateway_name(library, next));
            return;
        }
    }
}

void ch_count_move(struct ch_gateways *gateways) {
    (void)atomic_fetch_add(&gateways->route, CH_MAX_KNOWN);
}

void ch_gateway_failed(struct ch_library *library, unsigned gateway, const char *how) {
    (void)atomic_fetch_add(&library->gateways.failures[gateway], 1);
    ch_gateway_leave(library, gateway, how);
}

/* Returns true, and logs a warning, if the file is not accessible. */
static bool is_inaccessible(const struct ch_config *config, const char *path, int how) {
    if (faccessat(AT_FDCWD, path, how, AT_EACCESS) == 0) {
        return false;
    }
    ch_warn(config, "%s: %s (user %u)", path, strerror(errno), (unsigned)geteuid());
    return true;
}

void ch_gateways_warn_inaccessible(struct ch_library *library) {
    const struct ch_config *config = &library->config;
    const char *files[] = {config->tls_authorities, config->tls_certificate, config->tls_private_key};
    bool found = atomic_load(&library->gateways.warned);
    for (unsigned i = 0; i < config->nodes && !found; i++) {
        found = !ch_is_remote(config->sockets[i]) && is_inaccessible(config, config->sockets[i], R_OK | W_OK);
    }
    bool needs_files = library->secure != NULL && !ch_secure_is_usable(library->secure);
    for (unsigned i = 0; i < 3 && needs_files && !found; i++) {
        found = is_inaccessible(config, files[i], R_OK);
    }
    atomic_store(&library->gateways.warned, found);
}

/* Validates an address from the cluster like one from the configuration, before it reaches the log or the resolver. */
static bool read_address(struct ch_bytes address, char name[CH_GATEWAY_BYTES]) {
    char host[CH_HOST_BYTES];
    char port[CH_PORT_BYTES];
    for (uint32_t i = 0; i < address.size; i++) {
        if (address.data[i] <= ' ' || address.data[i] > '~') {
            return false;
        }
    }
    if (address.size >= CH_GATEWAY_BYTES) {
        return false;
    }
    memcpy(name, address.data, address.size);
    name[address.size] = '\0';
    return ch_remote_parse(name, host, port);
}

/*
 * Returns the gateway's index, adding it if it is new, or CH_MAX_KNOWN if the table is full. The caller holds the lock.
 */
static unsigned index_of(struct ch_library *library, const char *name) {
    unsigned known = atomic_load(&library->gateways.known);
    for (unsigned i = 0; i < known; i++) {
        if (strcmp(ch_gateway_name(library, i), name) == 0) {
            return i;
        }
    }
    if (known < CH_MAX_KNOWN) {
        ch_remote_name(&library->remotes[known], name);
        atomic_store(&library->gateways.known, known + 1);
        ch_log(&library->config, "discovered gateway %s", name);
    }
    return known;
}

bool ch_gateways_learn(struct ch_library *library, struct ch_reader *body) {
    struct ch_gateways *gateways = &library->gateways;
    struct ch_gateways_reply reply;
    struct ch_gateway each;
    struct ch_reader list;
    char name[CH_GATEWAY_BYTES];
    bool advertised[CH_MAX_KNOWN + 1] = {false};
    ch_get_gateways_reply(body, &reply);
    if (!ch_reader_done(body)) {
        return false;
    }
    (void)pthread_mutex_lock(&gateways->lock);
    ch_reader_init(&list, reply.gateways.wire.data, reply.gateways.wire.size);
    for (uint32_t i = 0; i < reply.gateways.count; i++) {
        ch_get_gateway(&list, &each);
        if (read_address(each.address, name)) {
            advertised[index_of(library, name)] = true;
        }
    }
    unsigned known = atomic_load(&gateways->known);
    for (unsigned i = library->config.nodes; i < known; i++) {
        atomic_store(&library->remotes[i].is_advertised, advertised[i]);
    }
    atomic_store(&gateways->version, reply.version);
    (void)pthread_mutex_unlock(&gateways->lock);
    unsigned current = ch_gateway_of(atomic_load(&gateways->route));
    if (!may_be_used(library, current)) {
        ch_gateway_leave(library, current, "no longer advertised by the cluster");
    }
    return true;
}

static bool ask(struct ch_library *library, struct ch_connection *connection) {
    uint32_t timeout_ms = library->config.connect_timeout_ms;
    uint8_t memory[64];
    uint8_t answer[2048];
    struct ch_writer out;
    struct ch_reply reply = {.data = answer, .capacity = sizeof answer};
    struct ch_reply_header header;
    struct ch_reader body;
    struct ch_gateways_request request = {0};
    ch_writer_init(&out, memory, sizeof memory, CH_MAX_FRAME_BYTES);
    ch_start_frame(&out, CH_TYPE_GATEWAYS, 0, 0, timeout_ms);
    ch_put_gateways_request(&out, &request);
    bool learned = ch_finish_frame(&out) && ch_connection_send(connection, out.data, out.size) == CH_DONE
        && ch_connection_receive(connection, &reply, timeout_ms) == CH_DONE && ch_read_reply_header(reply.data, reply.size, &header, &body)
        && header.type == CH_TYPE_GATEWAYS && header.code == CKR_OK && ch_gateways_learn(library, &body);
    ch_writer_wipe(&out);
    ch_reply_wipe(&reply);
    return learned;
}

void ch_gateways_fetch(struct ch_library *library, struct ch_connection *connection) {
    if (library->remotes != NULL && !ask(library, connection)) {
        ch_log(&library->config, "%s: did not return the gateway list", ch_gateway_name(library, connection->node));
        ch_connection_close(connection);
    }
}
