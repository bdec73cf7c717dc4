package io.craton.hsm.keys.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.TokenPage;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.repeat.RepeatRefusal;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.usage.KeyUser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of the key service to one token, and throws their refusals. It is for the packages of this module;
 * adapters use {@code KeyService}. Every method blocks at most until the caller's deadline. Not thread-safe.
 */
public final class TokenAccess {
    /** A search names a value such as a public key, which only a few objects share. */
    public static final int MAX_FOUND = 10_000;

    private static final int FOUND_PER_PAGE = 1_000;

    /** Gives a refusal its message. Its reason is kept in any case. */
    public interface Explanation {
        Refusal of(Outcome.Refused<?> refused, Call call);
    }

    private final HsmService hsm;
    private final KeyCaller caller;
    private final boolean ignoresCase;
    private final Map<DeviceBinding, DeviceHealth> devices = new HashMap<>();
    private @Nullable TokenView view;

    public TokenAccess(HsmService hsm, KeyCaller caller) {
        this(hsm, caller, false);
    }

    private TokenAccess(HsmService hsm, KeyCaller caller, boolean ignoresCase) {
        this.hsm = hsm;
        this.caller = caller;
        this.ignoresCase = ignoresCase;
    }

    /** See {@code KeyService.ignoringCase}. */
    public TokenAccess ignoringCase() {
        return new TokenAccess(hsm, caller, true);
    }

    public boolean ignoresCase() {
        return ignoresCase;
    }

    /** Selects what a name means in the caller's protocol. */
    public KeySelector.Named named(NameKind kind, String name) {
        return new KeySelector.Named(name, kind, ignoresCase);
    }

    public KeyScope scope() {
        return caller.scope();
    }

    public SecretStore secretMemory() {
        return hsm.secrets();
    }

    /** See {@link HsmService#computeSlowly}. */
    public <R> R computeSlowly(Supplier<R> computation) {
        return caller.call(call -> valueOf(hsm.computeSlowly(call, computation), call, this::explained));
    }

    public boolean isInApprovedMode() {
        return hsm.isInApprovedMode();
    }

    /** Read once, so that a list is consistent and cheap. */
    public DeviceHealth deviceHealth(DeviceBinding device) {
        return devices.computeIfAbsent(device, hsm::deviceHealth);
    }

    /** Read once. */
    public TokenView view() {
        if (view == null) {
            view = ask(new HsmRequest.GetToken(scope().slot()));
        }
        return view;
    }

    public <R> R ask(HsmRequest<R> request) {
        return caller.call(call -> valueOf(hsm.ask(call, request), call, this::explained));
    }

    /** Returns the leader's answer to a request whose own result lacks the key. */
    KeyChangeResult change(HsmRequest<?> request) {
        return caller.call(call -> {
            valueOf(hsm.ask(call, request), call, this::explained);
            return call.names().change().orElseThrow();
        });
    }

    /** Whether the caller's grants have the right. The token checks every request itself. */
    public boolean permits(Right right, Attributes object) {
        return policy().permits(right, scope().slot(), object);
    }

    /** The caller, as the token records the creator of an object. */
    public KeyUser user() {
        return caller.call(call -> KeyUser.of(call.principal().caller()));
    }

    public AccessPolicy policy() {
        return caller.call(call -> call.principal().policy());
    }

    /** From the caller's cache if it has one. */
    Optional<Key> key(KeySelector selector, Supplier<Optional<Key>> lookUp) {
        return noted(selector, caller.key(selector, lookUp));
    }

    /** Tells the audit log which key the request is about. */
    Optional<Key> noted(KeySelector selector, Optional<Key> found) {
        note(selector, found, found.isPresent());
        return found;
    }

    /** The same for a key that may exist although the caller has no description of it. */
    void note(KeySelector selector, Optional<Key> described, boolean exists) {
        RequestTrace.noteToken(scope().slot());
        String name = described.map(Key::name).orElseGet(() -> switch (selector) {
            case KeySelector.Named it -> it.name();
            case KeySelector.WithPermanentName it -> it.name();
            case KeySelector _ -> selector.text();
        });
        RequestTrace.noteKey(name, exists);
    }

    /** See {@link KeyCaller#found}. */
    public SearchPage found(String term, Supplier<SearchPage> search) {
        return caller.found(term, search);
    }

    /** Sends a request that needs a session. */
    public <R> R inSession(Function<SessionHandle, HsmRequest<R>> request) {
        return ask(request.apply(session()));
    }

    /** The same for a caller that explains a refusal itself. */
    public <R> R inSession(Function<SessionHandle, HsmRequest<R>> request, Explanation explanation) {
        SessionHandle session = session();
        return caller.call(call -> valueOf(hsm.ask(call, request.apply(session)), call, explanation));
    }

    /** Reads an attribute that is no key material, and has the audit log record that. */
    public AttributeAnswer auditedValue(ObjectHandle object, AttributeType type) {
        return ask(new HsmRequest.GetAttributes(session(), object, List.of(type), true))
                .getFirst();
    }

    /** Sends a request that creates a key. The token refuses it if another key has the name or the ID. */
    public <R> R create(String name, KeyCreation creation, HsmRequest.Creating<R> request) {
        return send(name, creation, request, this::explained, (result, _) -> result);
    }

    /** As {@link #create}, but returns the new key. */
    public <R> Key createKey(String name, KeyCreation creation, HsmRequest.Creating<R> request) {
        return createKey(name, creation, request, this::explained);
    }

    /** The same for a caller that explains a refusal itself. */
    public <R> Key createKey(
            String name, KeyCreation creation, HsmRequest.Creating<R> request, Explanation explanation) {
        Key key = send(
                name,
                creation,
                request,
                explanation,
                (_, call) -> TokenKeyAccess.keyOf(call.names().change().orElseThrow()));
        noted(new KeySelector.WithHandle(key.selected()), Optional.of(key));
        return key;
    }

    private <R, T> T send(
            String name,
            KeyCreation creation,
            HsmRequest.Creating<R> request,
            Explanation explanation,
            BiFunction<R, Call, T> answer) {
        try {
            return caller.call(call -> answer.apply(
                    valueOf(hsm.ask(call, request.asKey(creation.ignoringCase(ignoresCase))), call, explanation),
                    call));
        } catch (Refusal refusal) {
            if (refusal.reason().orElse(null) instanceof Owner owner) {
                throw taken("with the name " + Wording.quote(name) + " or its ID", owner);
            }
            if (refusal.kind() != ProblemKind.NAME_TAKEN) {
                throw refusal;
            }
            // The label of the token can take a call of its own, so it is added here.
            Refusal taken = taken(refusal.is(KeyRefusal.ID_TAKEN) ? "with this ID" : "named " + Wording.quote(name));
            throw refusal.reason().map(taken::because).orElse(taken);
        }
    }

    /** @param what for example {@code named "web"} */
    public Refusal taken(String what) {
        return new Refusal(ProblemKind.NAME_TAKEN, "Token " + name() + " already has a key " + what + ".");
    }

    /** As {@link #taken(String)}, if the key belongs to an owner. */
    public Refusal taken(String what, Owner owner) {
        return new Refusal(
                        ProblemKind.NAME_TAKEN,
                        "Token " + name() + " already has a key " + what + ". It belongs to the owner "
                                + Wording.quote(owner.text()) + ".")
                .because(owner);
    }

    private static Refusal refusal(Owner owner) {
        return new Refusal(
                        ProblemKind.CONFLICT,
                        owner.fault(),
                        "The key or secret with this name belongs to the owner " + Wording.quote(owner.text())
                                + ". Only applications with a grant for that owner can use it or add to it. Choose"
                                + " another name, or rename it (docs/concepts/access.md).")
                .because(owner);
    }

    public String label() {
        return caller.knownToken().orElseGet(this::view).label();
    }

    public int keepDeletedDays() {
        return caller.knownToken().orElseGet(this::view).policy().keepDeletedDays();
    }

    public Optional<DeviceBinding> device() {
        return caller.knownToken().orElseGet(this::view).device();
    }

    /** The label of the token in quotation marks. */
    public String name() {
        return Wording.quote(label());
    }

    public SessionHandle session() {
        return caller.session().orElseThrow(() -> Refusal.of(Fault.USER_NOT_LOGGED_IN));
    }

    /** The scope for a request that only the token's user may make. */
    public KeyScope asUser() {
        return Optional.of(scope()).filter(KeyScope::canBeUser).orElseThrow(() -> Refusal.of(Fault.USER_NOT_LOGGED_IN));
    }

    private static <R> R valueOf(Outcome<R> outcome, Call call, Explanation explanation) {
        return switch (outcome) {
            case Outcome.Done<R>(R value) -> value;
            case Outcome.Refused<R> refused -> {
                Refusal refusal = refused.reason(ModeRefusal.class)
                        .map(it -> Refusal.of(refused.fault(), it.text()))
                        .or(() -> refused.reason(RepeatRefusal.class).map(RepeatRefusal::refusal))
                        .orElseGet(() -> explanation.of(refused, call));
                throw refusal.reason().or(refused::reason).map(refusal::because).orElse(refusal);
            }
        };
    }

    /** The refusal with the words for its reason. */
    public Refusal explained(Outcome.Refused<?> refused, Call call) {
        return (isOfApplication(call) ? TokenRefusals.of(refused, call.names().report()) : Optional.<Refusal>empty())
                .or(() -> refused.reason(KeyRefusal.class).map(TokenAccess::refusal))
                .or(() -> refused.reason(Owner.class).map(TokenAccess::refusal))
                .orElseGet(() -> Refusal.of(refused));
    }

    /** Operators have no grants, and the admin API has its own texts for faults. */
    private static boolean isOfApplication(Call call) {
        return call.principal() instanceof Principal.Application;
    }

    public static Refusal refusal(KeyRefusal reason) {
        ProblemKind kind = switch (reason) {
            case NO_SUCH_KEY -> ProblemKind.NOT_FOUND;
            case AMBIGUOUS -> ProblemKind.AMBIGUOUS_NAME;
            case NAME_TAKEN, ID_TAKEN -> ProblemKind.NAME_TAKEN;
            case DISABLED, DISABLED_BY_OPERATOR -> ProblemKind.KEY_DISABLED;
            case DELETED -> ProblemKind.KEY_DELETED;
            case INVALID_MINIMUM, INVALID_PERIOD, TOO_MANY_TAGS, VERSION_MISSING -> ProblemKind.MALFORMED_REQUEST;
            case NOT_GRANTED -> ProblemKind.NOT_ALLOWED;
            case DEVICE_UNAVAILABLE -> ProblemKind.UNAVAILABLE;
            default -> ProblemKind.CONFLICT;
        };
        return new Refusal(kind, reason.fault(), reason.text()).because(reason);
    }

    /**
     * Reads one page after another, until the last one, until {@code wantsMore} declines, or until {@link #scanEndNanos}.
     * Returns the page that was read last.
     *
     * @param wantsMore receives every page
     */
    public <P extends TokenPage> P scan(ObjectHandle after, Function<ObjectHandle, P> read, Predicate<P> wantsMore) {
        long endNanos = scanEndNanos();
        P page = read.apply(after);
        while (wantsMore.test(page) && !page.isLast() && endNanos - System.nanoTime() > 0) {
            page = read.apply(page.reached());
        }
        return page;
    }

    /** A scan that begins now gets half of the caller's time, so that it ends with an answer instead of a timeout. */
    public long scanEndNanos() {
        long now = System.nanoTime();
        return now + (caller.call(Call::deadlineNanos) - now) / 2;
    }

    /** An object with all its public attributes. */
    public TokenObject object(ObjectHandle handle) {
        return new TokenObject(handle, inSession(session -> new HsmRequest.GetPublicAttributes(session, handle)));
    }

    /** A {@link Key} has only the short attributes of the versions that are not current. */
    public VersionDetails details(Key.Version version) {
        if (version.stage() == Key.Stage.CURRENT) {
            return new VersionDetails(version);
        }
        Attributes all = object(version.handle()).attributes();
        List<Key.Part> parts = new ArrayList<>(version.parts());
        parts.set(
                0,
                version.main().with(all.toBuilder().remove(AttributeType.VALUE).build()));
        return new VersionDetails(version.with(parts));
    }

    /**
     * All token objects that have all these attributes, oldest first.
     *
     * @throws Refusal if there are more than {@link #MAX_FOUND}
     */
    public List<ObjectHandle> find(Attributes wanted) {
        Attributes stored = wanted.toBuilder().put(AttributeType.TOKEN, true).build();
        List<ObjectHandle> found = new ArrayList<>();
        FoundObjects page = FoundObjects.at(List.of(), false);
        do {
            ObjectHandle after = page.reached();
            page = inSession(
                    session -> new HsmRequest.FindObjects(session, Template.of(stored), after, FOUND_PER_PAGE));
            found.addAll(page.handles());
            if (found.size() > MAX_FOUND) {
                throw Refusal.conflict("More than " + MAX_FOUND + " objects of the token match. Delete some of them.");
            }
        } while (!page.isLast() && !page.handles().isEmpty());
        return found;
    }

    /** As {@link #find}, with the attributes of each object. */
    public List<TokenObject> search(Attributes wanted) {
        return find(wanted).stream().map(this::object).toList();
    }
}
