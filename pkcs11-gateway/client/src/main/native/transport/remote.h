/* Gateways on other machines: their names, their addresses, and TCP connections to them. */
#ifndef CRATON_REMOTE_H
#define CRATON_REMOTE_H

#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "config.h"

#define CH_REMOTE_PREFIX "tls://"
/* A DNS name has at most 253 bytes. */
#define CH_HOST_BYTES 254
#define CH_PORT_BYTES 6
/* Maximum number of addresses tried per host name. */
#define CH_MAX_ADDRESSES 4

struct ch_remote {
    char name[CH_GATEWAY_BYTES]; /* set only for gateways learned from the cluster */
    atomic_bool is_advertised;        /* whether the cluster still lists it */
    char host[CH_HOST_BYTES];
    char port[CH_PORT_BYTES];
    pthread_mutex_t lock; /* guards the fields below; held only to copy them */
    struct sockaddr_storage addresses[CH_MAX_ADDRESSES];
    unsigned found;
    uint64_t looked_up; /* 0 for never */
};

/* Whether a gateway of the configuration is on another machine. */
bool ch_is_remote(const char *gateway);
/* Parses tls://host:port, with an IPv6 address in brackets. Returns false for anything else. */
bool ch_remote_parse(const char *gateway, char host[CH_HOST_BYTES], char port[CH_PORT_BYTES]);

/* Allocates CH_MAX_KNOWN entries, starting with the configured gateways. NULL if out of memory. */
struct ch_remote *ch_remotes_new(const struct ch_config *config);
/* Accepts NULL. */
void ch_remotes_free(struct ch_remote *remotes);
/* Assigns an unused entry to a gateway whose address ch_remote_parse has accepted. */
void ch_remote_name(struct ch_remote *remote, const char *gateway);
/*
 * Returns a connected socket, or -1 with errno set. The name is resolved on the first connection, and again after its
 * addresses fail. Each unresponsive name server adds one second, or two with a search domain.
 */
int ch_remote_connect(struct ch_remote *remote, uint32_t timeout_ms);

#endif
