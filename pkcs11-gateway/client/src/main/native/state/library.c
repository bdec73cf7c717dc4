#include "library.h"

#include <string.h>

#include "bytes.h"
#include "integrity.h"
#include "pool.h"

static bool transport_init(struct ch_transport *transport, const struct ch_transport *parent) {
    ch_mutex_init(&transport->lock);
    ch_condition_init(&transport->closed);
    ch_mutex_init(&transport->identity.first);
    ch_mutex_init(&transport->identity.lock);
    ch_connections_init(transport->connections);
    ch_config_load(&transport->config, parent == NULL ? NULL : &parent->config);
    ch_gateways_init(&transport->gateways, &transport->config);
    ch_receipts_init(&transport->receipts);
    if (!transport->config.has_certificates) {
        return true;
    }
    transport->remotes = ch_remotes_new(&transport->config);
    transport->secure = ch_secure_context_new(&transport->config, parent == NULL ? NULL : parent->secure);
    return transport->remotes != NULL && transport->secure != NULL;
}

static void transport_free(struct ch_transport *transport) {
    ch_connections_free(transport->connections);
    ch_secure_context_free(transport->secure);
    ch_remotes_free(transport->remotes);
    ch_gateways_free(&transport->gateways);
    ch_receipts_free(&transport->receipts);
    ch_wipe(&transport->identity.credentials, sizeof transport->identity.credentials);
    ch_mutex_destroy(&transport->identity.first);
    ch_mutex_destroy(&transport->identity.lock);
    ch_condition_destroy(&transport->closed);
    ch_mutex_destroy(&transport->lock);
}

void ch_library_free(struct ch_library *library) {
    ch_sessions_free(&library->sessions);
    ch_aliases_free(&library->aliases);
    ch_parking_free(&library->parking);
    ch_slots_free(&library->slots);
    ch_facts_free(&library->facts);
    ch_logins_free(&library->logins);
    transport_free(&library->transport);
    ch_aligned_free(library);
}

/*
 * A child that cannot see the files (after a chroot, for example) relies on its parent's check. Without a configuration
 * the library offers no service, and must not delay the programs that p11-kit loads it into.
 */
static bool check_integrity(struct ch_transport *transport, const struct ch_library *parent) {
    enum ch_integrity integrity = transport->config.is_absent ? CH_UNCHECKED : ch_integrity_check();
    transport->is_checked = integrity == CH_INTACT || (parent != NULL && parent->transport.is_checked);
    return integrity != CH_CHANGED;
}

CK_RV ch_library_new(struct ch_library *parent, struct ch_library **created) {
    if (parent != NULL) {
        ch_connections_close(parent->transport.connections);
    }
    struct ch_library *library = ch_aligned_alloc(_Alignof(struct ch_library), sizeof *library);
    if (library == NULL) {
        return CKR_HOST_MEMORY;
    }
    memset(library, 0, sizeof *library);
    ch_sessions_init(&library->sessions);
    ch_aliases_init(&library->aliases);
    ch_parking_init(&library->parking);
    ch_slots_init(&library->slots);
    ch_facts_init(&library->facts);
    ch_logins_init(&library->logins, parent == NULL ? NULL : &parent->logins);
    CK_RV rv = transport_init(&library->transport, parent == NULL ? NULL : &parent->transport) ? CKR_OK : CKR_HOST_MEMORY;
    if (rv == CKR_OK && !check_integrity(&library->transport, parent)) {
        rv = CKR_GENERAL_ERROR;
    }
    if (rv == CKR_OK) {
        *created = library;
    } else {
        ch_library_free(library);
    }
    return rv;
}
