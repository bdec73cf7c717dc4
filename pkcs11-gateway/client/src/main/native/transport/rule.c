#include "rule.h"

#include <string.h>

#include "log.h"

#define POLL_MS 1000

static const char ACCESS[] = "access-";
static const char APPROVAL[] = "access-approval-";

/* The name comes from the network, so it is empty unless it has the expected form. */
static void read_rule(const struct ch_attempt *attempt, char name[CH_MAX_NAME_BYTES + 1]) {
    struct ch_reader rest = attempt->call->body;
    struct ch_bytes sent = ch_get_bytes(&rest, CH_MAX_NAME_BYTES);
    memset(name, 0, CH_MAX_NAME_BYTES + 1);
    if ((attempt->header.flags & CH_FLAG_RULE) != 0 && sent.size > 0) {
        memcpy(name, sent.data, sent.size);
    }
    if (strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-") != sent.size) {
        name[0] = '\0';
    }
}

/* The rest of the text, or NULL if it has another start. */
static const char *after(const char *text, const char *start) {
    return strncmp(text, start, strlen(start)) == 0 ? text + strlen(start) : NULL;
}

void ch_log_rule(const struct ch_attempt *attempt, unsigned node) {
    struct ch_transport *transport = attempt->call->transport;
    char name[CH_MAX_NAME_BYTES + 1];
    read_rule(attempt, name);
    if (*name != '\0' && after(name, APPROVAL) == NULL) {
        const char *denial = after(name, ACCESS);
        ch_log(&transport->config, "%s: refused a call with 0x%x: %s %s", ch_gateway_name(transport, node), attempt->header.code,
               denial != NULL ? "access denied:" : "key policy rule", denial != NULL ? denial : name);
    }
}

static void explain_refusal(const struct ch_config *config, const char *cause) {
    const char *denied = after(cause, "denied-");
    if (denied != NULL) {
        ch_warn(config, "the key needs an approval, and an approver has denied request %s", denied);
    } else {
        ch_warn(config, "the key needs an approval, but there are too many open requests");
    }
}

bool ch_await_approval(const struct ch_attempt *attempt, struct ch_approval_wait *wait) {
    struct ch_transport *transport = attempt->call->transport;
    const struct ch_config *config = &transport->config;
    char name[CH_MAX_NAME_BYTES + 1];
    read_rule(attempt, name);
    const char *cause = after(name, APPROVAL);
    if (cause == NULL) {
        return false;
    }
    const char *other = after(cause, "queued-");
    const char *request = other != NULL ? other : after(cause, "pending-");
    if (request == NULL) {
        explain_refusal(config, cause);
        return false;
    }
    const char *kind = other != NULL ? ", which is for another call and must be decided first," : "";
    if (wait->end == 0) {
        wait->end = ch_now() + config->approval_wait_s * 1000ULL;
    }
    /* The node has ended an operation in several parts, so its last request cannot be repeated. */
    if (ch_now() >= wait->end || attempt->call->type == CH_TYPE_OPERATION_FINISH) {
        ch_warn(config, "the key needs an approval: request %s%s waits for approvers. When it is approved, repeat this with the"
                " same data, or set approval_wait_s (now %u) to let the program wait", request, kind, config->approval_wait_s);
        return false;
    }
    if (strcmp(name, wait->announced) != 0) {
        memcpy(wait->announced, name, sizeof wait->announced);
        ch_warn(config, "the key needs an approval: request %s%s waits for approvers. Waiting up to %u seconds", request, kind,
                config->approval_wait_s);
    }
    return ch_pause(transport, POLL_MS);
}
