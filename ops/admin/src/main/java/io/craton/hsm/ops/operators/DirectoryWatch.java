package io.craton.hsm.ops.operators;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.UserDirectory;
import io.craton.hsm.auth.signin.DirectorySessions;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.ops.operators.OperatorSignInService.PasswordProvider;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One round of {@link DirectorySessions} for each directory in force. Logs and audits the sessions that it ends. */
record DirectoryWatch(OperatorState state, SignInProviders.Source inForce, Clock clock, OperatorTrail trail)
        implements Runnable, DirectorySessions.Listener {
    static final Duration EVERY = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryWatch.class);

    @Override
    public void run() {
        try {
            SignInProviders now = inForce.current();
            for (PasswordProvider provider : now.passwords()) {
                if (provider.authenticator() instanceof UserDirectory directory) {
                    new DirectorySessions(state, now.terms().rules(), clock, this).confirm(directory);
                }
            }
        } catch (OperatorStateUnavailableException e) {
            LOG.info("cannot check the groups of signed-in operators, will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("failed to check the groups of signed-in operators", e);
        }
    }

    @Override
    public void ended(OperatorId operator, SignInRefusal why) {
        LOG.warn("ended the sessions of {}: {}, {}", operator, why.reason(), why.detail());
        trail.byItself(AuditAction.of(
                "EndSessions", AuditAction.detail("operator", operator), AuditAction.detail("reason", why.reason())));
    }

    @Override
    public void unanswered(OperatorId operator, SignInRefusal why) {
        LOG.warn("cannot check the groups of {}, whose sessions end if this lasts: {}", operator, why.detail());
    }
}
