package io.craton.hsm.kms;

import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Lifetime;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.keys.session.ResidentSessions;
import io.craton.hsm.keys.token.KeyCaller;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Authenticates and audits the requests of adapters, and gives each application a {@link KeyService} for a token.
 * Adapters have no other way to the keys. Thread-safe.
 */
public final class KmsAccess {
    /** For all applications and tokens of a node together. */
    private static final int MAX_SESSIONS = 4_096;

    /** The result of a request whose client was gone or too slow. */
    private static final String DISCONNECTED = "DISCONNECTED";

    private final ApplicationAuthenticator authenticator;
    private final HsmService hsm;
    private final ClusterTime time;
    private final KeyGrants grants;
    private final ResidentSessions sessions;
    private final RequestTrace.Log audit;

    /** @param hsm the audited service of the node */
    public KmsAccess(
            ApplicationAuthenticator authenticator,
            HsmService hsm,
            ClusterTime time,
            KeyGrants grants,
            RequestTrace.Log audit) {
        this.audit = audit;
        this.grants = grants;
        this.authenticator = authenticator;
        this.hsm = hsm;
        this.time = time;
        this.sessions = new ResidentSessions(hsm, MAX_SESSIONS);
    }

    /**
     * Authenticates a request by its token, or by its client certificate if it has no token.
     *
     * @throws Refusal as {@link ApplicationAuthenticator#authenticate}
     */
    public Authenticated authenticate(ApplicationInterface used, KmsRequest request, Optional<String> token) {
        if (token.isEmpty() && request.certificates().isEmpty()) {
            throw new Refusal(ProblemKind.NOT_SIGNED_IN, "The request has neither a token nor a client certificate.");
        }
        return authenticate(used, request, proof(request, token));
    }

    private static Proof proof(KmsRequest request, Optional<String> token) {
        return token.<Proof>map(Proof.Bearer::new).orElseGet(() -> new Proof.Certificate(request.certificates()));
    }

    /** {@link ApplicationAuthenticator#delegate} with the token of a request, or else its client certificate. */
    public SignInToken delegate(
            ApplicationInterface used, KmsRequest request, Optional<String> token, Lifetime lifetime) {
        return authenticator.delegate(proof(request, token), lifetime, used, request.address());
    }

    /** {@link ApplicationAuthenticator#extend}, which is audited if the token now ends later than {@code before} says. */
    public Authenticated extend(
            ApplicationInterface used,
            KmsRequest request,
            Optional<String> token,
            Authenticated before,
            Duration wanted) {
        Authenticated after = authenticator.extend(proof(request, token), wanted, used, request.address());
        if (!Objects.equals(after.expires(), before.expires())) {
            noteRenewal("RenewSignInToken", after);
        }
        return after;
    }

    /** {@link ApplicationAuthenticator#revoke}, which is audited. */
    public void revoke(ApplicationInterface used, KmsRequest request, Optional<String> token) {
        noteChange(authenticator.revoke(proof(request, token), used, request.address()));
    }

    /** @throws Refusal as {@link ApplicationAuthenticator#authenticate} */
    public Authenticated authenticate(ApplicationInterface used, KmsRequest request, Proof proof) {
        Supplier<Authenticated> check = () -> authenticator.authenticate(proof, used, request.address());
        return noted(
                KmsExchange.CURRENT.isBound() ? KmsExchange.CURRENT.get().authenticate(proof, check) : check.get());
    }

    private static Authenticated noted(Authenticated application) {
        RequestTrace.current()
                .ifPresent(
                        it -> it.madeBy(application.peer().caller(), application.credential(), application.subject()));
        return application;
    }

    /**
     * Runs a request and writes its audit record.
     *
     * @param wipe destroys a result that must be withheld
     * @throws Refusal UNAVAILABLE if the request needs a record, and that cannot be written
     */
    public <T, X extends Exception> T audited(
            RequestTrace trace, ScopedValue.CallableOp<T, X> request, Consumer<T> wipe) throws X {
        T result;
        try {
            result = trace.during(request);
        } catch (Refusal refusal) {
            trace.failed(refusal);
            requireRecorded(audit.record(trace));
            throw refusal;
        } catch (Exception e) {
            trace.failed(e instanceof IOException ? DISCONNECTED : ProblemKind.DEFECT.name());
            requireRecorded(audit.record(trace));
            throw e;
        }
        boolean isRecorded = audit.record(trace);
        if (!isRecorded) {
            wipe.accept(result);
        }
        requireRecorded(isRecorded);
        return result;
    }

    private static void requireRecorded(boolean isRecorded) {
        if (!isRecorded) {
            throw Refusal.of(new Outcome.Refused<>(
                    NodeRefusal.AUDIT_LOG_FAILED.fault(), Optional.of(NodeRefusal.AUDIT_LOG_FAILED)));
        }
    }

    /**
     * Renews the secret that a request shows as its bearer token. A new secret is withheld unless it is audited.
     *
     * @throws Refusal as {@link ApplicationAuthenticator#renew}
     */
    public ApplicationAuthenticator.Renewed renew(KmsRequest request) {
        String shown = request.bearerToken()
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_SIGNED_IN,
                        "Send the API token, or ID:SECRET of the access key, as a bearer token."));
        ApplicationAuthenticator.Renewed renewed = authenticator.renew(shown, request.address());
        Authenticated application = noted(renewed.application());
        if (renewed.isNew()) {
            noteRenewal("RenewCredential", application);
        }
        return renewed;
    }

    private void noteRenewal(String operation, Authenticated application) {
        noteChange(AuditAction.of(
                operation,
                AuditAction.detail("name", application.peer().name()),
                AuditAction.detail("credential", application.credential()),
                AuditAction.detail("expires", String.valueOf(application.expires()))));
    }

    private void noteChange(AuditAction act) {
        RequestTrace.current()
                .orElseThrow()
                .add(new RequestTrace.Event(
                        new AuditEntry(time.instant(), Actor.Itself.NODE, act, AuditEntry.SUCCESS, ""),
                        RequestTrace.Kind.CHANGE,
                        true));
    }

    /** @throws Refusal as {@link ApplicationAuthenticator#signIn} */
    public SignInToken signIn(ApplicationInterface used, KmsRequest request, Proof proof) {
        SignInToken issued = authenticator.signIn(proof, used, request.address());
        if (KmsExchange.CURRENT.isBound()) {
            KmsExchange.CURRENT
                    .get()
                    .connection()
                    .authenticatedAs(issued.application().peer().name());
        }
        return issued;
    }

    /**
     * The keys of one token, for one request. A request that changes keys must call this only once for each token.
     *
     * @param token the label of the token
     * @throws Refusal as {@link ResidentSessions#caller}
     */
    public KeyService keys(KmsRequest request, Authenticated application, String token) {
        return keys(request, application, token, identified(request));
    }

    private HsmService identified(KmsRequest request) {
        return RequestIds.of(request).map(it -> it.through(hsm)).orElse(hsm);
    }

    private KeyService keys(KmsRequest request, Authenticated application, String token, HsmService served) {
        KeyCaller caller = sessions.caller(application.peer(), application.policy(), token, request.deadlineNanos());
        RequestTrace.noteToken(caller.scope().slot());
        return new KeyService(served, time, grants, caller);
    }

    /**
     * As {@link #keys}, but an application with only one granted token gets it under any label. For labels that clients
     * must send anyway, such as a region.
     */
    public KeyService keysOrDefault(KmsRequest request, Authenticated application, String token) {
        return keys(request, application, defaultToken(request, application).orElse(token));
    }

    /** As {@link #keysOrDefault}, for a request whose repetition is carried out again, whatever its ID. */
    public KeyService keysIgnoringId(KmsRequest request, Authenticated application, String token) {
        return keys(request, application, defaultToken(request, application).orElse(token), hsm);
    }

    /** The labels of the granted tokens, sorted. This asks the cluster. */
    public List<String> tokens(KmsRequest request, Authenticated application) {
        return sessions.tokens(application.peer(), application.policy(), request.deadlineNanos());
    }

    /** The label of the application's only granted token. It is cached; see {@link ResidentSessions#defaultToken}. */
    public Optional<String> defaultToken(KmsRequest request, Authenticated application) {
        return sessions.defaultToken(application.peer(), application.policy(), request.deadlineNanos());
    }

    public ClusterTime time() {
        return time;
    }

    void closeIdle(Duration idle) {
        sessions.closeIdle(idle);
    }

    /** @throws Refusal UNAVAILABLE while this node does not know the cluster time */
    public Instant now() {
        time.requireAgreed();
        return time.instant();
    }

    /** Has an adapter answer a request, and writes its audit record. */
    <X extends Exception> KmsResponse answer(KmsAdapter adapter, ScopedValue.CallableOp<KmsResponse, X> request)
            throws X {
        RequestTrace trace = new RequestTrace(adapter.served().text());
        return audited(
                trace,
                () -> {
                    KmsResponse answer = request.call();
                    if (answer.status() >= HttpStatus.BAD_REQUEST_400) {
                        trace.failed((answer.status() == HttpStatus.NOT_FOUND_404
                                        ? ProblemKind.NOT_FOUND
                                        : ProblemKind.REFUSED)
                                .name());
                    }
                    return answer;
                },
                withheld -> Arrays.fill(withheld.body(), (byte) 0));
    }
}
