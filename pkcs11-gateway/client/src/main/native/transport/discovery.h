/* Learns the gateways that the cluster advertises. */
#ifndef CRATON_DISCOVERY_H
#define CRATON_DISCOVERY_H

#include "transport.h"

/*
 * Fetches the gateway list over an idle connection, and closes the connection if that fails. Does nothing without
 * certificates, because the process could not connect to those gateways.
 */
void ch_gateways_fetch(struct ch_transport *transport, struct ch_connection *connection);
/*
 * Applies a gateway list from a reply body: skips invalid addresses and stops using gateways that are no longer listed.
 * Returns false, changing nothing, if the body is malformed.
 */
bool ch_gateways_learn(struct ch_transport *transport, struct ch_reader *body);

#endif
