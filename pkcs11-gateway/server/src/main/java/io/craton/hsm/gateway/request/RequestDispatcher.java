package io.craton.hsm.gateway.request;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the requests of identified applications. An exception from the service is logged once and answered with
 * CKR_DEVICE_ERROR. Thread-safe.
 */
public final class RequestDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);
    private static final long NO_TOKEN = 0;

    private final HsmService hsm;
    private final LongAdder deadlinesMissed;
    private final LongAdder failures;
    private final SlotRequests slots;
    private final SessionRequests sessions;
    private final ObjectRequests objects;
    private final KeyRequests keys;

    /** Used when the user is not logged in. */
    private final ObjectRequests publicObjects;

    private final KeyRequests publicKeys;
    private final OperationRequests operations;
    private final ReceiptRequests receipts;

    private final InFlightChanges changes;

    /**
     * @param deadlinesMissed counts calls that were not answered in time
     * @param failures counts exceptions of the service
     */
    public RequestDispatcher(HsmService hsm, LongAdder deadlinesMissed, LongAdder failures) {
        this.hsm = hsm;
        this.deadlinesMissed = deadlinesMissed;
        this.failures = failures;
        this.slots = new SlotRequests(hsm);
        this.sessions = new SessionRequests(hsm);
        TemplateReader templates = new TemplateReader(hsm.secrets());
        this.objects = new ObjectRequests(hsm, templates);
        this.keys = new KeyRequests(hsm, templates);
        this.publicObjects = new ObjectRequests(hsm, templates.withoutLogin());
        this.publicKeys = new KeyRequests(hsm, templates.withoutLogin());
        this.operations = new OperationRequests(hsm);
        this.receipts = new ReceiptRequests(hsm);
        this.changes = new InFlightChanges();
    }

    /**
     * Executes a request, waiting at most until the call's deadline. The request's slices are not used after this
     * returns.
     */
    public WireResult answer(Call call, Request request) {
        WireResult answer = call.content()
                .map(content -> changes.once(call, content, () -> execute(call, request)))
                .orElseGet(() -> execute(call, request));
        return ReceiptRequests.withUpdate(answer, call, request);
    }

    private WireResult execute(Call call, Request request) {
        try {
            WireResult answer = route(call, request).indicating(call.indicator());
            if (answer.code() == Ckr.DEVICE_ERROR && call.remainingNanos() == 0) {
                deadlinesMissed.increment();
            }
            return answer;
        } catch (RuntimeException e) {
            failures.increment();
            LOG.error("a request of type {} failed", request.type(), e);
            return WireResult.refused(Ckr.DEVICE_ERROR, NO_TOKEN);
        }
    }

    private WireResult route(Call call, Request request) {
        return switch (request) {
            // The connection handles the first handshake. A second one is invalid.
            case Request.Handshake handshake -> WireResult.refused(Ckr.ARGUMENTS_BAD, NO_TOKEN);
            // Also handled by the connection, which knows the client's list version.
            case Request.Gateways gateways -> WireResult.refused(Ckr.ARGUMENTS_BAD, NO_TOKEN);
            case Request.Ping ping -> WireResult.done(new Reply.Ping(), NO_TOKEN);
            case Request.Goodbye goodbye -> WireResult.done(new Reply.Goodbye(), NO_TOKEN);
            case Request.SlotList list -> WireResult.of(slots.list(call), FaultCodes::codeInSession, NO_TOKEN);
            case Request.PresentReceipts r ->
                WireResult.of(receipts.present(call, r, this::isVisible), FaultCodes::codeInSession, NO_TOKEN);
            case Request.TokenInfo r -> inSlot(call, r.slot(), slot -> slots.token(call, slot));
            case Request.MechanismList r -> inSlot(call, r.slot(), slot -> slots.mechanisms(call, slot));
            case Request.InitToken r -> inSlot(call, r.slot(), slot -> slots.init(call, slot, r));
            case Request.OpenSession r -> inSlot(call, r.slot(), slot -> slots.openSession(call, slot, r.readWrite()));
            case Request.CloseAllSessions r -> inSlot(call, r.slot(), slot -> slots.closeAllSessions(call, slot));
            case Request.CloseSession r -> inSession(call, r.session(), () -> sessions.close(call, r));
            case Request.ParkSession r -> inSession(call, r.session(), () -> sessions.park(call, r));
            case Request.ResumeSession r -> inSession(call, r.session(), () -> sessions.resume(call, r));
            case Request.SessionInfo r -> inSession(call, r.session(), () -> sessions.info(call, r));
            case Request.InitPin r -> inSession(call, r.session(), () -> sessions.initPin(call, r));
            case Request.SetPin r -> inSession(call, r.session(), () -> sessions.setPin(call, r));
            case Request.Login r -> inSession(call, r.session(), () -> sessions.login(call, r));
            case Request.Logout r -> inSession(call, r.session(), () -> sessions.logout(call, r));
            case Request.CreateObject r ->
                inSession(call, r.session(), () -> made(call, objects, publicObjects, it -> it.create(call, r)));
            case Request.CopyObject r -> inSession(call, r.session(), () -> objects.copy(call, r));
            case Request.DestroyObject r -> inSession(call, r.session(), () -> objects.destroy(call, r));
            case Request.GetObjectSize r -> inSession(call, r.session(), () -> objects.size(call, r));
            case Request.GetAttributes r -> inSession(call, r.session(), () -> objects.get(call, r));
            case Request.SetAttributes r -> inSession(call, r.session(), () -> objects.set(call, r));
            case Request.FindObjects r -> inSession(call, r.session(), () -> objects.find(call, r));
            case Request.KeyFacts r -> keyFacts(call, r);
            case Request.GenerateKey r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.generate(call, r)));
            case Request.PasswordKey r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.fromPassword(call, r)));
            case Request.GenerateKeyPair r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.generatePair(call, r)));
            case Request.WrapKey r -> inSession(call, r.session(), () -> keys.wrap(call, r));
            case Request.UnwrapKey r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.unwrap(call, r)));
            case Request.DeriveKey r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.derive(call, r)));
            case Request.DeriveTlsKeys r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.deriveTls(call, r)));
            case Request.EncapsulateKey r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.encapsulate(call, r)));
            case Request.DecapsulateKey r ->
                inSession(call, r.session(), () -> made(call, keys, publicKeys, it -> it.decapsulate(call, r)));
            case Request.Sign r -> inSession(call, r.session(), () -> operations.sign(call, r));
            case Request.Verify r -> inSession(call, r.session(), () -> operations.verify(call, r));
            case Request.Encrypt r -> inSession(call, r.session(), () -> operations.encrypt(call, r));
            case Request.Decrypt r -> inSession(call, r.session(), () -> operations.decrypt(call, r));
            case Request.Digest r -> inSession(call, r.session(), () -> operations.digest(call, r));
            case Request.SignRecover r -> inSession(call, r.session(), () -> operations.signRecoverably(call, r));
            case Request.VerifyRecover r -> inSession(call, r.session(), () -> operations.recover(call, r));
            case Request.CheckUse r -> inSession(call, r.session(), () -> operations.check(call, r));
            case Request.ValidationFlags _ -> WireResult.done(new Reply.ValidationFlags(0), NO_TOKEN);
            case Request.OperationBegin r -> inSession(call, r.session(), () -> operations.begin(call, r));
            case Request.OperationUpdate r -> inSession(call, r.session(), () -> operations.update(call, r));
            case Request.OperationKey r -> inSession(call, r.session(), () -> operations.digestKey(call, r));
            case Request.OperationFinish r -> inSession(call, r.session(), () -> operations.finish(call, r));
            case Request.OperationCancel r -> inSession(call, r.session(), () -> operations.cancel(call, r));
            case Request.GenerateRandom r -> inSession(call, r.session(), () -> operations.random(call, r));
            // Accepted and ignored: the DRBG seeds itself, but some applications give up on an error.
            case Request.SeedRandom r ->
                inSession(
                        call,
                        r.session(),
                        () -> hsm.ask(call, new HsmRequest.GetSession(new SessionHandle(r.session())))
                                .map(_ -> new Reply.SeedRandom()));
        };
    }

    /** The stamp is read last, so that the reply to a change carries the new stamp. */
    private WireResult inSlot(Call call, long number, Function<SlotId, Outcome<Reply>> action) {
        if (number < 0 || number >= hsm.slots()) {
            return WireResult.refused(FaultCodes.codeOf(Fault.SLOT_ID_INVALID), NO_TOKEN);
        }
        SlotId slot = new SlotId((int) number);
        Outcome<Reply> outcome = action.apply(slot);
        return WireResult.of(outcome, FaultCodes::codeOf, stamp(call, slot));
    }

    private WireResult inSession(Call call, long number, Supplier<Outcome<Reply>> action) {
        SessionHandle session = new SessionHandle(number);
        if (!isVisible(session)) {
            return WireResult.refused(FaultCodes.codeOf(Fault.SESSION_HANDLE_INVALID), NO_TOKEN);
        }
        Outcome<Reply> outcome = action.get();
        return WireResult.of(outcome, FaultCodes::codeInSession, stamp(call, session.slot()));
    }

    /**
     * A private object needs a login. Without one, an object whose template omits CKA_PRIVATE may be created as public.
     */
    private static <R> Outcome<Reply> made(Call call, R requests, R publicRequests, Function<R, Outcome<Reply>> make) {
        Outcome<Reply> outcome = make.apply(requests);
        if (!outcome.isRefused(Fault.USER_NOT_LOGGED_IN)) {
            return outcome;
        }
        call.indicator().reset();
        return make.apply(publicRequests);
    }

    /** The stamp is read first: facts that change meanwhile must not be cached under the stamp of the change. */
    private WireResult keyFacts(Call call, Request.KeyFacts request) {
        long before = stamp(call, new SessionHandle(request.session()).slot());
        WireResult answer = inSession(call, request.session(), () -> objects.keyFacts(call, request));
        return new WireResult(answer.code(), answer.flags(), before, answer.body(), answer.rule(), answer.receipts());
    }

    /** 0 if the application does not see the slot. */
    private long stamp(Call call, SlotId slot) {
        return isVisible(slot) && call.policy().sees(slot) ? hsm.stamp(call.application(), slot) : NO_TOKEN;
    }

    private boolean isVisible(SessionHandle session) {
        return session.isWellFormed() && isVisible(session.slot());
    }

    private boolean isVisible(SlotId slot) {
        return slot.value() < hsm.slots();
    }
}
