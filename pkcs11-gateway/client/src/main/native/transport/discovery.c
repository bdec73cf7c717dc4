#include "discovery.h"

#include <string.h>

#include "frame.h"
#include "log.h"
#include "pkcs11.h"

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
static unsigned index_of(struct ch_transport *transport, const char *name) {
    unsigned known = atomic_load(&transport->gateways.known);
    for (unsigned i = 0; i < known; i++) {
        if (strcmp(ch_gateway_name(transport, i), name) == 0) {
            return i;
        }
    }
    if (known < CH_MAX_KNOWN) {
        ch_remote_name(&transport->remotes[known], name);
        atomic_store(&transport->gateways.known, known + 1);
        ch_log(&transport->config, "discovered gateway %s", name);
    }
    return known;
}

bool ch_gateways_learn(struct ch_transport *transport, struct ch_reader *body) {
    struct ch_gateways *gateways = &transport->gateways;
    struct ch_gateways_reply reply;
    struct ch_gateway each;
    struct ch_reader list;
    char name[CH_GATEWAY_BYTES];
    bool advertised[CH_MAX_KNOWN + 1] = {false};
    ch_get_gateways_reply(body, &reply);
    if (!ch_reader_done(body)) {
        return false;
    }
    ch_lock(&gateways->lock);
    ch_reader_init(&list, reply.gateways.wire.data, reply.gateways.wire.size);
    for (uint32_t i = 0; i < reply.gateways.count; i++) {
        ch_get_gateway(&list, &each);
        if (read_address(each.address, name)) {
            advertised[index_of(transport, name)] = true;
        }
    }
    unsigned known = atomic_load(&gateways->known);
    for (unsigned i = transport->config.nodes; i < known; i++) {
        atomic_store(&transport->remotes[i].is_advertised, advertised[i]);
    }
    atomic_store(&gateways->version, reply.version);
    ch_unlock(&gateways->lock);
    unsigned current = ch_gateway_of(atomic_load(&gateways->route));
    if (!ch_gateway_is_usable(transport, current)) {
        ch_gateway_leave(transport, current, "no longer advertised by the cluster");
    }
    return true;
}

static bool ask(struct ch_transport *transport, struct ch_connection *connection) {
    uint32_t timeout_ms = transport->config.connect_timeout_ms;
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
        && header.type == CH_TYPE_GATEWAYS && header.code == CKR_OK && ch_gateways_learn(transport, &body);
    ch_writer_wipe(&out);
    ch_reply_wipe(&reply);
    return learned;
}

void ch_gateways_fetch(struct ch_transport *transport, struct ch_connection *connection) {
    if (transport->remotes != NULL && !ask(transport, connection)) {
        ch_log(&transport->config, "%s: did not return the gateway list", ch_gateway_name(transport, connection->node));
        ch_connection_close(connection);
    }
}
