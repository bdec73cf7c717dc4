package io.craton.hsm.ops.applications;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.application.RenewalStore;
import io.craton.hsm.core.FifoCache;
import io.craton.hsm.core.access.TokenBucket;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.RenewCertificate;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.applications.ApplicationService.Result;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits what applications ask for themselves, and audits the renewals of certificates. The KMS listener audits the others. Thread-safe. */
final class RegistryRenewals implements RenewalStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryRenewals.class);

    /** Between two attempts for one certificate, because each of its requests asks for one. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** For each application on this node. Every node reads the registry after a change, and operators' changes must get through. */
    static final int SIGN_IN_CHANGES_PER_SECOND = 5;

    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final FifoCache<String, TokenBucket> rates = new FifoCache<>(ApplicationMachine.MAX_APPLICATIONS);

    private final ApplicationService applications;

    private final OperatorTrail trail;

    /** At most one for each registered certificate. */
    private final Set<RenewCertificate> pending = ConcurrentHashMap.newKeySet();

    /** Drops its tasks once it is closed. */
    private final ScheduledExecutorService worker = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("craton-renewals").factory(), new ThreadPoolExecutor.DiscardPolicy());

    RegistryRenewals(ApplicationService applications, OperatorTrail trail) {
        this.applications = applications;
        this.trail = trail;
    }

    @Override
    public void renewSoon(RenewCertificate renewal) {
        if (trail.isWritable() && pending.add(renewal)) {
            worker.execute(() -> attempt(renewal));
        }
    }

    private void attempt(RenewCertificate renewal) {
        try {
            if (applications.commit(renewal, "", _ -> true) instanceof Result.Changed changed) {
                long endMillis = changed.registry()
                        .find(renewal.name())
                        .orElseThrow()
                        .renewals()
                        .endMillis(renewal.fingerprint(), 0);
                record(
                        renewal,
                        AuditEntry.SUCCESS,
                        AuditAction.detail(
                                "expires", Instant.ofEpochMilli(endMillis).toString()));
            }
        } catch (UnavailableException e) {
            LOG.info("cannot renew a certificate of {}, will retry: {}", renewal.name(), e.getMessage());
            record(renewal, AuditEntry.UNKNOWN);
        } finally {
            var _ = worker.schedule(() -> pending.remove(renewal), PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void record(RenewCertificate renewal, String result, AuditAction.Detail... more) {
        AuditAction act = AuditAction.of(
                "RenewCredential",
                AuditAction.detail("name", renewal.name()),
                AuditAction.detail("credential", new Credential.Enrolled(renewal.fingerprint()).text()));
        var _ = trail.writeAsNode(act.with(List.of(more)), result);
    }

    @Override
    public ApplicationRegistry change(ApplicationCommand.Own change) {
        if (!trail.isWritable()) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "This node cannot write its audit log. Try another node.");
        }
        if (change instanceof ApplicationCommand.RenewSignIn || change instanceof ApplicationCommand.RevokeSignIn) {
            awaitTurn(change.name());
        }
        try {
            return switch (applications.change(change, "")) {
                case Result.Changed changed -> changed.registry();
                case Result.Refused(Decision.Refused it)
                when it.reason() == ApplicationMachine.Reason.FULL -> throw new Refusal(ProblemKind.FULL, it.message());
                case Result.Refused _ -> applications.read();
            };
        } catch (UnavailableException e) {
            throw new Refusal(ProblemKind.OUTCOME_UNKNOWN, "Repeat the request: " + e.getMessage() + ".");
        }
    }

    private void awaitTurn(String application) {
        long waitNanos = rateOf(application)
                .reserve(TokenBucket.costNanos(SIGN_IN_CHANGES_PER_SECOND), MAX_WAIT.toNanos(), System.nanoTime());
        if (waitNanos == TokenBucket.REFUSED) {
            throw new Refusal(
                    ProblemKind.TOO_MANY_REQUESTS,
                    "An application can renew or revoke " + SIGN_IN_CHANGES_PER_SECOND
                            + " tokens a second on each node. Repeat the request.");
        }
        LockSupport.parkNanos(waitNanos);
    }

    private synchronized TokenBucket rateOf(String application) {
        TokenBucket rate = rates.get(application);
        if (rate == null) {
            rate = new TokenBucket(System.nanoTime());
            rates.put(application, rate);
        }
        return rate;
    }

    @Override
    public SecureRandom random() {
        return ModuleRandom.secure();
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
