package io.craton.hsm.kms.restriction;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.kms.KmsFixture;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;

/** A session on the demo token in which the user is logged in. It sends one request at a time. */
final class LoggedInSession implements KeyCaller {
    private static final SlotId SLOT = new SlotId(0);

    private final HsmService hsm;
    private final Principal principal;
    private final ApplicationId application;
    private final SessionHandle handle;
    private long sequence;

    LoggedInSession(KmsFixture fixture, Peer peer, Principal principal) {
        this.hsm = fixture.hsm();
        this.principal = principal;
        this.application = hsm.admit(peer).application();
        this.handle = Refusal.valueOf(call(it -> hsm.ask(it, new HsmRequest.OpenSession(SLOT, true))));
        ask(session ->
                new HsmRequest.Login(session, Role.USER, hsm.secrets().take("1234".getBytes(StandardCharsets.UTF_8))));
    }

    <R> R ask(Function<SessionHandle, HsmRequest<R>> request) {
        Outcome<R> outcome = call(it -> hsm.ask(it, request.apply(handle)));
        return OperatorKeys.answer(() -> Refusal.valueOf(outcome));
    }

    @Override
    public KeyScope scope() {
        return KeyScope.of(handle);
    }

    @Override
    public synchronized <T> T call(Function<Call, T> request) {
        sequence++;
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        return request.apply(new Call(principal, application, sequence, sequence, deadline, 0));
    }
}
