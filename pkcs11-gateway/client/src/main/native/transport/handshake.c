#include "handshake.h"

#include <errno.h>
#include <string.h>

#include "bytes.h"
#include "frame.h"
#include "log.h"
#include "pkcs11.h"
#include "secure_channel.h"
#include "this_process.h"

/* Poll interval for threads that wait for the first handshake. */
#define POLL_MS 2

static struct ch_credentials copy_credentials(struct ch_identity *identity) {
    ch_lock(&identity->lock);
    struct ch_credentials credentials = identity->credentials;
    ch_unlock(&identity->lock);
    return credentials;
}

static void remember(struct ch_identity *identity, const struct ch_handshake_reply *reply) {
    ch_lock(&identity->lock);
    struct ch_credentials *credentials = &identity->credentials;
    if (!credentials->known) {
        memcpy(credentials->application, reply->application_id.data, sizeof credentials->application);
        if (reply->resume_token.size > 0) {
            memcpy(credentials->token, reply->resume_token.data, reply->resume_token.size);
        }
        credentials->token_size = reply->resume_token.size;
        credentials->version++;
        credentials->known = true;
    }
    ch_unlock(&identity->lock);
}

/* Makes the next handshake request a new identity, unless another thread has already obtained one. */
static void forget(struct ch_identity *identity, uint64_t version) {
    ch_lock(&identity->lock);
    if (identity->credentials.version == version) {
        identity->credentials.known = false;
    }
    ch_unlock(&identity->lock);
}

static bool accept_reply(struct ch_transport *transport, struct ch_reply *incoming, const struct ch_credentials *mine, struct ch_connection *connection) {
    const char *node = ch_gateway_name(transport, connection->node);
    struct ch_reply_header header;
    struct ch_reader in;
    struct ch_handshake_reply reply;
    if (!ch_read_reply_header(incoming->data, incoming->size, &header, &in) || header.type != CH_TYPE_HANDSHAKE) {
        ch_log(&transport->config, "%s: malformed handshake reply", node);
        return false;
    }
    if (header.code != CKR_OK) {
        ch_log(&transport->config, "%s: refused this process with 0x%x; the node's log has the reason", node, header.code);
        bool is_unchecked = header.code == CKR_FIPS_SELF_TEST_FAILED;
        if (is_unchecked && !atomic_exchange(&transport->refused_unchecked, true)) {
            ch_warn(&transport->config, "%s is in approved mode and refuses this library, because its .hmac file is missing; install that file next to the library", node);
        }
        connection->is_prohibited = is_unchecked || header.code == CKR_ACTION_PROHIBITED;
        connection->is_busy = (header.flags & CH_FLAG_RETRY) != 0;
        if (mine->known && header.code == CKR_SESSION_CLOSED && !connection->is_busy) {
            forget(&transport->identity, mine->version);
        }
        return false;
    }
    ch_get_handshake_reply(&in, &reply);
    if (!ch_reader_done(&in) || reply.version < CH_MIN_VERSION || reply.version > CH_MAX_VERSION) {
        ch_log(&transport->config, "%s: malformed handshake reply", node);
        return false;
    }
    remember(&transport->identity, &reply);
    connection->presence = reply.presence;
    connection->generation = 0;
    atomic_store(&transport->approved_mode, reply.approved_mode != 0);
    return true;
}

/* The program's name, unless it might not be UTF-8. */
static struct ch_bytes client_name(char name[CH_MAX_NAME_BYTES + 1]) {
    ch_program_name(name, CH_MAX_NAME_BYTES + 1);
    uint32_t size = (uint32_t)strlen(name);
    for (uint32_t i = 0; i < size; i++) {
        if ((unsigned char)name[i] >= 0x80) {
            return (struct ch_bytes){NULL, 0};
        }
    }
    return (struct ch_bytes){(const uint8_t *)name, size};
}

static bool exchange(struct ch_transport *transport, struct ch_connection *connection) {
    struct ch_credentials mine = copy_credentials(&transport->identity);
    uint8_t memory[256];
    uint8_t answer[512];
    char name[CH_MAX_NAME_BYTES + 1];
    struct ch_writer out;
    struct ch_reply reply = {.data = answer, .capacity = sizeof answer};
    struct ch_handshake_request request = {
        .magic = CH_MAGIC,
        .min_version = CH_MIN_VERSION,
        .max_version = CH_MAX_VERSION,
        .application_id = {mine.application, mine.known ? CH_APPLICATION_ID_BYTES : 0},
        .resume_token = {mine.token, mine.known ? mine.token_size : 0},
        .process_id = ch_process_id(),
        .client_name = client_name(name),
        .moves = connection->route / CH_MAX_KNOWN,
        .gateways = atomic_load(&transport->gateways.version),
        .integrity_checked = transport->is_checked,
    };
    ch_writer_init(&out, memory, sizeof memory, CH_MAX_FRAME_BYTES);
    ch_start_frame(&out, CH_TYPE_HANDSHAKE, 0, 0, transport->config.connect_timeout_ms);
    ch_put_handshake_request(&out, &request);
    bool accepted = ch_finish_frame(&out) && ch_connection_send(connection, out.data, out.size) == CH_DONE
        && ch_connection_receive(connection, &reply, transport->config.connect_timeout_ms) == CH_DONE
        && accept_reply(transport, &reply, &mine, connection);
    ch_writer_wipe(&out);
    ch_reply_wipe(&reply);
    ch_wipe(&mine, sizeof mine);
    return accepted;
}

/* Waits until no other thread is in the first handshake. Returns false on timeout or when C_Finalize is called. */
static bool lock_first_handshake(struct ch_transport *transport) {
    uint64_t deadline = ch_now() + transport->config.attempt_timeout_ms;
    while (!ch_try_lock(&transport->identity.first)) {
        if (ch_now() >= deadline || !ch_pause(transport, POLL_MS)) {
            return false;
        }
    }
    return true;
}

static bool handshake(struct ch_transport *transport, struct ch_connection *connection) {
    struct ch_identity *identity = &transport->identity;
    struct ch_credentials mine = copy_credentials(identity);
    bool known = mine.known;
    ch_wipe(&mine, sizeof mine);
    if (known) {
        return exchange(transport, connection);
    }
    if (!lock_first_handshake(transport)) {
        return false;
    }
    bool accepted = exchange(transport, connection);
    ch_unlock(&identity->first);
    return accepted;
}

bool ch_reach(struct ch_transport *transport, struct ch_socket *socket, unsigned node, uint32_t timeout_ms) {
    const char *gateway = ch_gateway_name(transport, node);
    return ch_is_remote(gateway) ? ch_remote_connect(&transport->remotes[node], socket, timeout_ms) : ch_socket_connect_local(socket, gateway, timeout_ms);
}

/* Performs the mutual TLS handshake if the node is remote. */
static bool secure(struct ch_transport *transport, struct ch_connection *connection) {
    const struct ch_config *config = &transport->config;
    if (!ch_is_remote(ch_gateway_name(transport, connection->node))) {
        return true;
    }
    connection->secure = ch_secure_open(
        transport->secure, config, &connection->socket, transport->remotes[connection->node].host, config->connect_timeout_ms);
    return connection->secure != NULL;
}

bool ch_connect(struct ch_transport *transport, struct ch_connection *connection, unsigned node) {
    const struct ch_config *config = &transport->config;
    connection->node = node;
    connection->failures = atomic_load(&transport->gateways.failures[node]);
    if (!ch_reach(transport, &connection->socket, node, config->connect_timeout_ms)) {
        ch_log(config, "%s: %s", ch_gateway_name(transport, node), ch_error_text(errno));
        return false;
    }
    connection->spin_limit_us = ch_is_remote(ch_gateway_name(transport, node)) ? 0 : config->spin_limit_us;
    uint64_t accepted = ch_now();
    if (!secure(transport, connection) || !handshake(transport, connection)
        || !ch_socket_set_send_timeout(&connection->socket, config->attempt_timeout_ms)) {
        /* A refusal comes at once, and a socket's timeout may expire a little early. */
        connection->is_busy |= ch_now() - accepted > config->connect_timeout_ms / 2;
        ch_connection_close(connection);
        return false;
    }
    if (!atomic_exchange(&transport->connected, true)) {
        ch_log(config, "connected to %s", ch_gateway_name(transport, node));
    }
    return true;
}

bool ch_node_answers(struct ch_transport *transport, unsigned node) {
    struct ch_connection probe = CH_CONNECTION_CLOSED;
    bool answers = ch_connect(transport, &probe, node);
    ch_connection_close(&probe);
    return answers;
}

bool ch_connection_open(struct ch_transport *transport, struct ch_connection *connection) {
    *connection = (struct ch_connection){.socket = CH_SOCKET_CLOSED, .route = atomic_load(&transport->gateways.route)};
    return ch_connect(transport, connection, ch_gateway_of(connection->route));
}
