package io.craton.hsm.keys;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.SecretStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of the key service to one token, and throws their refusals. It is for the packages of this module;
 * adapters use {@link KeyService}. Every method blocks at most until the caller's deadline. Not thread-safe.
 */
public final class TokenAccess {
    /** A search names a value such as a public key, which only a few objects share. */
    private static final int MAX_FOUND = 1_000;

    private final HsmService hsm;
    private final KeyCaller caller;
    private @Nullable TokenView view;

    TokenAccess(HsmService hsm, KeyCaller caller) {
        this.hsm = hsm;
        this.caller = caller;
    }

    public KeyScope scope() {
        return caller.scope();
    }

    public SecretStore secrets() {
        return hsm.secrets();
    }

    /** Read once. */
    public TokenView view() {
        if (view == null) {
            view = ask(new HsmRequest.GetToken(scope().slot()));
        }
        return view;
    }

    public <R> R ask(HsmRequest<R> request) {
        return caller.call(call -> valueOf(hsm.ask(call, request), call));
    }

    /** Sends a request that needs a session. */
    public <R> R inSession(Function<SessionHandle, HsmRequest<R>> request) {
        return ask(request.apply(session()));
    }

    /** The same for a caller that explains a refusal itself, from the marks of the call. */
    <R> R inSession(Function<SessionHandle, HsmRequest<R>> request, BiFunction<Fault, Call, Refusal> explanation) {
        SessionHandle session = session();
        return caller.call(call -> switch (hsm.ask(call, request.apply(session))) {
            case Outcome.Done<R>(R value) -> value;
            case Outcome.Refused<R>(Fault fault) -> throw explanation.apply(fault, call);
        });
    }

    /** Sends a request that creates a key. The token refuses it if another key has the name or the ID. */
    public <R> R create(String name, Function<SessionHandle, HsmRequest<R>> request) {
        SessionHandle session = session();
        Attempt<R> attempt = caller.call(call -> {
            call.rules().requireFreeName();
            return new Attempt<>(hsm.ask(call, request.apply(session)), call);
        });
        Optional<KeyRefusal> reason = attempt.call().rules().keyRefusal();
        if (!attempt.outcome().isDone() && reason.equals(Optional.of(KeyRefusal.NAME_TAKEN))) {
            throw taken("named " + Wording.quote(name));
        }
        if (!attempt.outcome().isDone() && reason.equals(Optional.of(KeyRefusal.ID_TAKEN))) {
            throw taken("with this ID");
        }
        return valueOf(attempt.outcome(), attempt.call());
    }

    private record Attempt<R>(Outcome<R> outcome, Call call) {}

    /** @param what for example {@code named "web"} */
    public Refusal taken(String what) {
        return new Refusal(ProblemKind.NAME_TAKEN, "Token " + name() + " already has a key " + what + ".");
    }

    /** The label of the token in quotation marks. */
    String name() {
        return Wording.quote(view().label());
    }

    private SessionHandle session() {
        return scope().session().orElseThrow(() -> Refusal.of(Fault.USER_NOT_LOGGED_IN));
    }

    private static <R> R valueOf(Outcome<R> outcome, Call call) {
        return switch (outcome) {
            case Outcome.Done<R>(R value) -> value;
            case Outcome.Refused<R>(Fault fault) ->
                throw call.rules().keyRefusal().map(TokenAccess::refusal).orElseGet(() -> Refusal.of(fault));
        };
    }

    static Refusal refusal(KeyRefusal reason) {
        ProblemKind kind = switch (reason) {
            case NO_SUCH_KEY -> ProblemKind.NOT_FOUND;
            case AMBIGUOUS -> ProblemKind.AMBIGUOUS_NAME;
            case NAME_TAKEN, ID_TAKEN -> ProblemKind.NAME_TAKEN;
            case NOT_GRANTED -> ProblemKind.NOT_ALLOWED;
            default -> ProblemKind.CONFLICT;
        };
        return new Refusal(kind, reason.fault(), reason.text());
    }

    /** An object with all its public attributes. */
    public TokenObject object(ObjectHandle handle) {
        return new TokenObject(handle, inSession(session -> new HsmRequest.GetPublicAttributes(session, handle)));
    }

    /** The oldest token objects that have all these attributes. */
    public List<ObjectHandle> find(Attributes wanted) {
        Attributes stored = wanted.toBuilder().put(AttributeType.TOKEN, true).build();
        List<ObjectHandle> found = new ArrayList<>();
        FoundObjects page = FoundObjects.at(List.of(), false);
        do {
            ObjectHandle after = page.reached();
            page = inSession(session -> new HsmRequest.FindObjects(session, Template.of(stored), after, MAX_FOUND));
            found.addAll(page.handles());
        } while (!page.isLast() && !page.handles().isEmpty() && found.size() < MAX_FOUND);
        return found;
    }

    /** As {@link #find}, with the attributes of each object. */
    public List<TokenObject> search(Attributes wanted) {
        return find(wanted).stream().map(this::object).toList();
    }
}
