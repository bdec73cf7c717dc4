/* Random bytes, for the library's own use. */
#ifndef CRATON_RANDOM_H
#define CRATON_RANDOM_H

#include "session.h"

/* Random bytes from the cluster, at most CH_MAX_RANDOM_BYTES. */
CK_RV ch_random(struct ch_session *session, uint8_t *data, uint32_t size);

#endif
