package io.craton.hsm.gateway;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.gateway.request.WireResult;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Request;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the events of one connection. Requests can contain secrets, so only their type is logged. Not thread-safe. */
final class ConnectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);

    private final ClientConnection client;
    private final GatewayService service;

    /** Set once the application is admitted. */
    private @Nullable Caller caller;

    ConnectionLog(ClientConnection client, GatewayService service) {
        this.client = client;
        this.service = service;
    }

    void admitted(Caller admitted) {
        caller = admitted;
        if (LOG.isDebugEnabled()) {
            LOG.debug("admitted a connection of {}", who());
        }
    }

    void refused(long code) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("refused a connection of {}: {}", who(), Ckr.name(code));
        }
    }

    void answered(Request request, WireResult answer) throws IOException {
        if (answer.rule() instanceof KeyRule rule) {
            service.refusals(rule)
                    .log(
                            request.getClass().getSimpleName() + " from " + client.description(),
                            "key policy rule " + rule.wireName() + ", " + Ckr.name(answer.code()));
        } else if (answer.code() == Ckr.KEY_EXHAUSTED) {
            // Some programs retry and report only the error of the second attempt, which hides this one.
            service.exhaustedKeys()
                    .log(
                            request.getClass().getSimpleName() + " from " + client.description(),
                            "the key has reached a limit or is blocked after a restore, " + Ckr.name(answer.code()));
        }
        if (answer.code() != Ckr.OK && LOG.isDebugEnabled()) {
            LOG.debug("{} of {} failed: {}", request.getClass().getSimpleName(), who(), Ckr.name(answer.code()));
        }
    }

    void closed() {
        if (caller != null && LOG.isDebugEnabled()) {
            LOG.debug("closed a connection of {}", who());
        }
    }

    private String who() {
        return (caller == null ? "a client" : Printable.of(caller.name())) + " (" + client.origin() + ")";
    }
}
