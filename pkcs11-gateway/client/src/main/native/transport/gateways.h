/*
 * The gateways that calls may use: the configured ones, followed by those that the cluster advertises. Each has an
 * index that is never reused.
 */
#ifndef CRATON_GATEWAYS_H
#define CRATON_GATEWAYS_H

#include <stdatomic.h>
#include <stdbool.h>

#include "lock.h"
#include "remote.h"
#include "wire.h"

struct ch_transport;

struct ch_gateways {
    ch_mutex lock; /* held while the list is updated */
    /* Number of indexes in use. Entries below it are immutable, except for is_advertised. */
    atomic_uint known;
    /* Version of the last list received, or 0 before the first. */
    atomic_ullong version;
    /*
     * moves * CH_MAX_KNOWN + index of the current gateway, where moves counts the switches to another gateway.
     * Connections opened on an earlier route are not reused.
     */
    atomic_ullong route;
    /* Failure count per gateway. Connections opened before a failure are not reused. */
    atomic_uint failures[CH_MAX_KNOWN];
    /* Bit n is set if gateway n refused this application at the last attempt to connect. */
    atomic_ullong prohibited;
    atomic_bool warned;
};

/* Call after the configuration has been loaded. */
void ch_gateways_init(struct ch_gateways *gateways, const struct ch_config *config);
void ch_gateways_free(struct ch_gateways *gateways);

/* The gateway's address, in the syntax of the configuration file. */
const char *ch_gateway_name(const struct ch_transport *transport, unsigned gateway);
/* Whether the gateway is configured, or still advertised. */
bool ch_gateway_is_usable(const struct ch_transport *transport, unsigned gateway);
/* The number of usable gateways. */
unsigned ch_gateways_count(const struct ch_transport *transport);
/* The index of the route's gateway. */
unsigned ch_gateway_of(unsigned long long route);
/* The next usable gateway, or the same one if there is no other. */
unsigned ch_gateway_after(const struct ch_transport *transport, unsigned gateway);
/* Moves calls to the next gateway, if they still go to this one. */
void ch_gateway_leave(struct ch_transport *transport, unsigned gateway, const char *why);
/* Counts a move and keeps the gateway, whose node then takes the sessions over again. */
void ch_count_move(struct ch_gateways *gateways);
/* Like ch_gateway_leave, and stops reusing the gateway's connections. */
void ch_gateway_failed(struct ch_transport *transport, unsigned gateway, const char *how);

/*
 * Warns once per process, even if logging is off, about a socket or TLS file that is not accessible, as can happen
 * after the process changes its user. Does nothing if all are accessible.
 */
void ch_gateways_warn_inaccessible(struct ch_transport *transport);

#endif
