/* Mutual TLS 1.3 over a connected socket. */
#ifndef CRATON_SECURE_CHANNEL_H
#define CRATON_SECURE_CHANNEL_H

#include <stddef.h>
#include <stdint.h>

#include "config.h"
#include "network.h"

struct ch_secure_channel;
struct ch_secure_context;

/*
 * Performs the TLS handshake. The node's certificate must match host. Host and socket must outlive the channel.
 * Logs the reason and returns NULL on rejection, failed verification or timeout.
 */
struct ch_secure_channel *ch_secure_open(struct ch_secure_context *context, const struct ch_config *config, struct ch_socket *socket, const char *host, uint32_t timeout_ms);
/* Like send(2), but data cannot be resent after a failure. */
ssize_t ch_secure_send(struct ch_secure_channel *channel, const void *data, size_t size);
/* Like recv(2). Also fails with EINTR if the input contained no application data. */
ssize_t ch_secure_receive(struct ch_secure_channel *channel, void *data, size_t size);
/* Does not notify the peer. Accepts NULL. */
void ch_secure_free(struct ch_secure_channel *channel);

#endif
