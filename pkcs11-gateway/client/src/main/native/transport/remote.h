/* Gateways on other machines: their names, their addresses, and TCP connections to them. */
#ifndef CRATON_REMOTE_H
#define CRATON_REMOTE_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "config.h"
#include "lock.h"
#include "network.h"

/* Maximum number of distinct advertised addresses between C_Initialize and C_Finalize. Further ones are ignored. */
#define CH_MAX_LEARNED 48
#define CH_MAX_KNOWN (CH_MAX_NODES + CH_MAX_LEARNED)

/* Maximum number of addresses tried per host name. */
#define CH_MAX_ADDRESSES 4

struct ch_remote {
    char name[CH_GATEWAY_BYTES]; /* set only for gateways learned from the cluster */
    atomic_bool is_advertised;        /* whether the cluster still lists it */
    char host[CH_HOST_BYTES];
    char port[CH_PORT_BYTES];
    ch_mutex lock; /* guards the fields below; held only to copy them */
    struct ch_address addresses[CH_MAX_ADDRESSES];
    unsigned found;
    uint64_t looked_up; /* 0 for never */
};

/* Allocates CH_MAX_KNOWN entries, starting with the configured gateways. NULL if out of memory. */
struct ch_remote *ch_remotes_new(const struct ch_config *config);
/* Accepts NULL. */
void ch_remotes_free(struct ch_remote *remotes);
/* Assigns an unused entry to a gateway whose address ch_remote_parse has accepted. */
void ch_remote_name(struct ch_remote *remote, const char *gateway);
/*
 * Connects the socket, or sets errno. The name is resolved on the first connection, and again after its
 * addresses fail. Each unresponsive name server adds one second, or two with a search domain.
 */
bool ch_remote_connect(struct ch_remote *remote, struct ch_socket *socket, uint32_t timeout_ms);

#endif
