package io.craton.hsm.core.audit;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one request of an operator, or of an application at the KMS listener, does on its thread. The listener
 * then turns it into one audit record, before it replies. The static methods have no effect outside a request. Not
 * thread-safe.
 */
public final class RequestTrace {
    private static final ScopedValue<RequestTrace> CURRENT = ScopedValue.newInstance();

    /** Records the requests of applications. Thread-safe. */
    @FunctionalInterface
    public interface Log {
        /** Returns false if a record that the request needs may be missing. Its result must then be withheld. */
        boolean record(RequestTrace finished);
    }

    /** What a call to a token was. A request is named after its call of the latest kind in this order. */
    public enum Kind {
        DENIAL,
        USE,
        READ,
        CHANGE
    }

    /**
     * One call to a token.
     *
     * @param waitsForDisk whether the reply must wait until the record is on disk
     */
    public record Event(AuditEntry entry, Kind kind, boolean waitsForDisk) {}

    private final List<Event> events = new ArrayList<>(2);
    private Authentication authentication;
    private @Nullable Caller caller;
    private String call = "";
    private @Nullable SlotId slot;
    private boolean hasSeveralTokens;
    private String missingToken = "";
    private String key = "";
    private boolean isKeyFound;
    private String failure = "";

    public RequestTrace(String interfaceName) {
        this.authentication = Authentication.through(interfaceName);
    }

    /** The request that this thread works for. */
    public static Optional<RequestTrace> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Runs the request. The caller must record the trace afterwards, also after an exception. */
    public <T, X extends Throwable> T during(ScopedValue.CallableOp<T, X> request) throws X {
        return ScopedValue.where(CURRENT, this).call(request);
    }

    public void madeBy(Caller application, String credential, String subject) {
        caller = application;
        authentication = new Authentication(authentication.interfaceName(), credential, subject);
    }

    /** @param call the protocol's name for the request, from a fixed list and never from the client's text */
    public static void noteCall(String call) {
        current().ifPresent(it -> it.call = call);
    }

    public static void noteToken(SlotId slot) {
        current().ifPresent(it -> {
            it.hasSeveralTokens |= it.slot != null && !it.slot.equals(slot);
            it.slot = slot;
        });
    }

    /** Notes nothing for the whole cluster. */
    public static void noteTokens(SlotSet tokens) {
        if (!tokens.isAll()) {
            tokens.numbers().forEach(number -> noteToken(new SlotId(number)));
        }
    }

    /** Notes the label of a token that does not exist, or that the caller may not see. */
    public static void noteMissingToken(String label) {
        current().ifPresent(it -> it.missingToken = label);
    }

    /** The first key that is found counts, or else the first one that is asked for. */
    public static void noteKey(String name, boolean isFound) {
        current().filter(it -> it.key.isEmpty() || (isFound && !it.isKeyFound)).ifPresent(it -> {
            it.key = name;
            it.isKeyFound = isFound;
        });
    }

    /** Notes that the request, or an item of its batch, has failed. The first failure counts. */
    public static void noteFailure(Refusal refusal) {
        current().ifPresent(it -> it.failed(refusal));
    }

    /** The same for an error that only one protocol has. */
    public static void noteFailure(String result) {
        current().ifPresent(it -> it.failed(result));
    }

    public void failed(Refusal refusal) {
        failed(
                refusal.kind() == ProblemKind.OUTCOME_UNKNOWN
                        ? AuditEntry.UNKNOWN
                        : refusal.fault().map(Fault::name).orElse(refusal.kind().name()));
    }

    public void failed(String result) {
        failure = failure.isEmpty() ? result : failure;
    }

    public void add(Event event) {
        events.add(event);
    }

    /** In the order in which they happened. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    public Authentication authentication() {
        return authentication;
    }

    /** Empty until an application is authenticated. */
    public Optional<Caller> caller() {
        return Optional.ofNullable(caller);
    }

    public String call() {
        return call;
    }

    /** Empty unless the request concerns exactly one token. */
    public Optional<SlotId> slot() {
        return hasSeveralTokens ? Optional.empty() : Optional.ofNullable(slot);
    }

    /** Empty unless the request names a token that was not found. */
    public String missingToken() {
        return missingToken;
    }

    /** Empty if the request names no key. */
    public String key() {
        return key;
    }

    /** Whether the request has asked for a key, and has found none. */
    public boolean lacksKey() {
        return !key.isEmpty() && !isKeyFound;
    }

    /** Empty unless a failure was noted. */
    public String failure() {
        return failure;
    }
}
