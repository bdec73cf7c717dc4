/*
 * The client certificate and trusted CAs for connections to remote nodes. Only this file and secure_channel.c use
 * OpenSSL. It is linked statically and hidden, so it is independent of the application's own OpenSSL. Nothing here runs
 * unless TLS is configured. Every OpenSSL call stands between ch_forks_hold and ch_forks_release.
 */
#ifndef CRATON_SECURE_CONTEXT_H
#define CRATON_SECURE_CONTEXT_H

#include <stdbool.h>

#include "config.h"

struct ch_secure_context;
/* OpenSSL's SSL type. */
struct ssl_st;

/*
 * Returns NULL if out of memory. Unusable files are logged, and reloaded when they change. Until then a forked child
 * uses its parent's certificate. parent is NULL unless the process was forked.
 */
struct ch_secure_context *ch_secure_context_new(const struct ch_config *config, const struct ch_secure_context *parent);
/* Accepts NULL. */
void ch_secure_context_free(struct ch_secure_context *context);

/* Whether a client certificate is loaded. */
bool ch_secure_is_usable(struct ch_secure_context *context);

/*
 * Creates the state of one connection with the most recently loaded certificate, or returns NULL if there is none. Call
 * between ch_forks_hold and ch_forks_release.
 */
struct ssl_st *ch_secure_state(struct ch_secure_context *context);

#endif
