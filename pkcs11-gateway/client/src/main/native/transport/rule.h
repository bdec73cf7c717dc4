/* The rules that nodes name when they refuse a call, and the wait for an approval. */
#ifndef CRATON_RULE_H
#define CRATON_RULE_H

#include "attempt.h"

/* How far a call has come in waiting for approvers. All zero before the first refusal. */
struct ch_approval_wait {
    uint64_t end;
    char announced[CH_MAX_NAME_BYTES + 1]; /* the rule that the user was last told about */
};

/* Logs the rule of a refusal that has CH_FLAG_RULE, unless it concerns an approval. */
void ch_log_rule(const struct ch_attempt *attempt, unsigned node);

/*
 * If a call was refused for lack of an approval, tells the user, because programs show only the return value. Returns
 * true, after a pause, if the call should be sent again.
 */
bool ch_await_approval(const struct ch_attempt *attempt, struct ch_approval_wait *wait);

#endif
