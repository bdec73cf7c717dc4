package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.object.ObjectPlacement.Draft;
import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.GrantChecks;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyPace;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.CheckedKey;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.KeyMaterial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates objects: generates or imports keys on this node, seals them, and stores them in the token or session.
 * Thread-safe.
 */
public final class ObjectFactory {
    private final SessionRegistry registry;
    private final SessionService sessions;
    private final ObjectResolver access;
    private final CryptoModule crypto;
    private final Custodians custodians;

    /** Only says which mode the node is in, and what that mode serves. */
    private final KeyCustodian software;

    private final KeyMaterialFactory maker;
    private final ObjectPlacement placement;

    public ObjectFactory(
            SessionRegistry registry,
            SessionService sessions,
            ObjectResolver access,
            CryptoModule crypto,
            Custodians custodians,
            KeyCustodian software,
            KeyMaterialFactory maker,
            ObjectPlacement placement) {
        this.registry = registry;
        this.sessions = sessions;
        this.access = access;
        this.crypto = crypto;
        this.custodians = custodians;
        this.software = software;
        this.maker = maker;
        this.placement = placement;
    }

    public Outcome<ObjectHandle> create(Call call, HsmRequest.CreateObject request) {
        KeyScope scope = request.scope();
        Template template = request.template();
        Outcome<Attributes> wanted = completed(call, scope, template);
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        Supplier<Outcome<ObjectHandle>> make = () -> imported(call, scope, attributes, template)
                .flatMap(draft -> withCheckValue(scope, draft))
                .flatMap(draft -> placeOne(call, scope, template, draft, request.creation()));
        return once(call, scope, KeyPace.ofImport(attributes), attributes, request.creation(), make);
    }

    public Outcome<List<ObjectHandle>> createAll(Call call, HsmRequest.CreateObjects request) {
        KeyScope scope = request.scope();
        List<Template> templates = request.templates();
        return templates.isEmpty()
                ? Outcome.refused(Fault.ARGUMENTS_BAD)
                : withDrafts(
                        call, scope, templates, drafts -> placement.place(call, scope, drafts, request.creation()));
    }

    /** Checks and imports token objects, and passes them to {@code store}. The caller still owns the templates. */
    <T> Outcome<T> withDrafts(
            Call call, KeyScope scope, List<Template> templates, Function<List<Draft>, Outcome<T>> store) {
        if (templates.size() > HsmRequest.CreateObjects.MAX_OBJECTS
                || !templates.stream().allMatch(it -> it.attributes().flag(AttributeType.TOKEN))) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        List<Draft> drafts = new ArrayList<>();
        try {
            Outcome<Boolean> drafted = Outcome.done(true);
            for (Template template : templates) {
                drafted = drafted.flatMap(_ -> drafted(call, scope, template)).map(drafts::add);
            }
            return drafted.flatMap(_ -> store.apply(drafts));
        } finally {
            drafts.forEach(Draft::close);
        }
    }

    /** Creates nothing in a device, which may therefore still refuse the key. */
    public Outcome<Attributes> check(Call call, KeyScope scope, Template template) {
        Outcome<Attributes> wanted = completed(call, scope, template);
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        Optional<DeviceBinding> device = custodians.deviceOf(scope);
        Function<Function<KeyCustodian, Outcome<CheckedKey>>, Outcome<CheckedKey>> run = work -> custodians
                .of(device)
                .flatMap(it -> custodians.run(call, device, KeyPace.ofImport(attributes), () -> work.apply(it)));
        return imported(attributes, template, run)
                .flatMap(draft -> withCheckValue(scope, draft))
                .map(draft -> {
                    draft.close();
                    return draft.attributes();
                });
    }

    private Outcome<Draft> drafted(Call call, KeyScope scope, Template template) {
        return completed(call, scope, template)
                .flatMap(attributes -> imported(call, scope, attributes, template))
                .flatMap(draft -> withCheckValue(scope, draft));
    }

    private Outcome<Attributes> completed(Call call, KeyScope scope, Template template) {
        return access.policies()
                .completed(call, scope, template, ObjectRules::created)
                .map(this::marked)
                .flatMap(attributes -> checked(call, scope, attributes));
    }

    /**
     * Creates an object unless an earlier attempt of the request did. Only slow work and work for a device check in
     * advance; a retry of other work is detected when the object is stored.
     */
    private Outcome<ObjectHandle> once(
            Call call,
            KeyScope scope,
            Pace pace,
            Attributes wanted,
            Optional<KeyCreation> creation,
            Supplier<Outcome<ObjectHandle>> make) {
        return pace == Pace.QUICK
                        && !(maker.usesDevice(scope) && wanted.keyType().isPresent())
                ? make.get()
                : placement
                        .createdEarlier(call, scope, wanted.flag(AttributeType.TOKEN), 1, creation)
                        .flatMap(made -> made.isEmpty() ? make.get() : Outcome.done(made.getFirst()));
    }

    private Outcome<Draft> imported(Call call, KeyScope scope, Attributes attributes, Template template) {
        return imported(
                attributes, template, work -> maker.make(call, scope, attributes, KeyPace.ofImport(attributes), work));
    }

    private static Outcome<Draft> imported(
            Attributes attributes,
            Template template,
            Function<Function<KeyCustodian, Outcome<CheckedKey>>, Outcome<CheckedKey>> run) {
        if (!attributes.objectClass().orElseThrow().isKey()) {
            return Outcome.done(new Draft(attributes, Optional.empty()));
        }
        Outcome<CheckedKey> key = run.apply(custodian -> custodian.importKey(attributes, template.keyMaterial()));
        return key.flatMap(it -> draft(attributes, it));
    }

    /** A refusal closes the material. */
    private static Outcome<Draft> draft(Attributes attributes, CheckedKey key) {
        Outcome<Draft> draft = ObjectRules.withCheckedFacts(attributes, key.facts())
                .map(complete -> new Draft(complete, key.material()));
        if (!draft.isDone()) {
            key.close();
        }
        return draft;
    }

    /** Validates and stores an unwrapped or derived key. Closes {@code value}. */
    Outcome<ObjectHandle> receive(
            Call call,
            SessionHandle session,
            Template template,
            Attributes attributes,
            KeyMaterial value,
            Optional<KeyCreation> creation) {
        Pace pace = KeyPace.ofImport(attributes);
        try (value) {
            return once(
                    call,
                    KeyScope.of(session),
                    pace,
                    attributes,
                    creation,
                    () -> accepted(call, session, attributes, value)
                            .flatMap(draft -> placeOne(call, KeyScope.of(session), template, draft, creation)));
        }
    }

    /** Validates an unwrapped key without storing it. Closes {@code value}. The caller closes the result. */
    Outcome<Draft> accepted(Call call, SessionHandle session, Attributes attributes, KeyMaterial value) {
        try (value) {
            return checked(call, KeyScope.of(session), attributes)
                    .flatMap(_ -> maker.make(
                            call,
                            KeyScope.of(session),
                            attributes,
                            KeyPace.ofImport(attributes),
                            custodian -> custodian.accept(attributes, value)))
                    .flatMap(key -> draft(attributes, key))
                    .flatMap(draft -> withCheckValue(KeyScope.of(session), draft));
        }
    }

    /** Stores several derived secret keys atomically. Closes {@code values}. */
    Outcome<List<ObjectHandle>> receive(
            Call call,
            SessionHandle session,
            Template template,
            List<Attributes> attributes,
            List<KeyMaterial> values) {
        List<Draft> drafts = new ArrayList<>();
        try {
            for (int i = 0; i < values.size(); i++) {
                Outcome<Draft> draft = acceptedSecret(call, session, attributes.get(i), values.get(i));
                if (!(draft instanceof Outcome.Done<Draft>(Draft made))) {
                    return draft.asRefusal();
                }
                drafts.add(placement.ids().withDefault(made, template));
            }
            return placement.place(call, KeyScope.of(session), drafts, Optional.empty());
        } finally {
            drafts.forEach(Draft::close);
            values.forEach(KeyMaterial::close);
        }
    }

    private Outcome<Draft> acceptedSecret(Call call, SessionHandle session, Attributes wanted, KeyMaterial value) {
        return checked(call, KeyScope.of(session), wanted)
                .flatMap(_ -> maker.make(
                        call, KeyScope.of(session), wanted, Pace.QUICK, custodian -> custodian.accept(wanted, value)))
                .map(key -> new Draft(ObjectRules.withFacts(wanted, key.facts()), key.material()))
                .flatMap(draft -> withCheckValue(KeyScope.of(session), draft));
    }

    /** Keeps a key with limits from being counted for objects that the caller may not create. They are checked again when they are stored. */
    DataPlane.Check mayStore(Call call, SessionHandle session, List<Attributes> objects) {
        return key -> {
            Outcome<?> all = Outcome.OK;
            for (Attributes object : key.limits().isEmpty() ? List.<Attributes>of() : objects) {
                all = all.flatMap(_ -> checked(call, KeyScope.of(session), object));
            }
            return all;
        };
    }

    /** Stores an object that has already been imported. Closes {@code key}. */
    Outcome<ObjectHandle> receive(
            Call call,
            SessionHandle session,
            Template template,
            Attributes attributes,
            CheckedKey key,
            Optional<KeyCreation> creation) {
        Outcome<Attributes> checked = checked(call, KeyScope.of(session), attributes);
        if (!checked.isDone()) {
            key.close();
        }
        return checked.flatMap(_ -> draft(attributes, key))
                .flatMap(draft -> withCheckValue(KeyScope.of(session), draft))
                .flatMap(complete -> placeOne(call, KeyScope.of(session), template, complete, creation));
    }

    private Outcome<Draft> withCheckValue(KeyScope scope, Draft draft) {
        return withCheckValue(custodians.of(scope), draft);
    }

    /** Adds the check value if the object has one and its template does not suppress it. A refusal closes the draft. */
    private Outcome<Draft> withCheckValue(Outcome<KeyCustodian> custodian, Draft draft) {
        Attributes attributes = draft.attributes();
        // A key for a device has no material when it is only checked.
        if (!ObjectRules.wantsCheckValue(attributes)
                || (draft.material().isEmpty() && !attributes.has(AttributeType.VALUE))) {
            return Outcome.done(draft);
        }
        Outcome<Octets> computed = draft.material()
                .map(value -> custodian.flatMap(
                        it -> it.checkValue(attributes.keyType().orElseThrow(), value)))
                .orElseGet(() -> crypto.checkValue(
                        attributes.bytes(AttributeType.VALUE).orElseThrow().toByteArray()));
        if (computed.isRefused(Fault.MECHANISM_INVALID) && !attributes.has(AttributeType.CHECK_VALUE)) {
            // A validated module without SHA-1 cannot compute it.
            return Outcome.done(draft);
        }
        Outcome<Draft> complete = computed.flatMap(value -> ObjectRules.withCheckValue(attributes, value))
                .map(checked -> new Draft(checked, draft.material()));
        if (!complete.isDone()) {
            draft.close();
        }
        return complete;
    }

    public Outcome<ObjectHandle> copy(Call call, SessionHandle session, ObjectHandle source, Template changes) {
        Outcome<EdgeObject> opened = access.open(call, session, source).map(ObjectResolver.Resolved::object);
        if (!(opened instanceof Outcome.Done<EdgeObject>(EdgeObject original))) {
            return opened.asRefusal();
        }
        SlotId slot = session.slot();
        Outcome<Attributes> wanted = registry.session(call, session)
                .flatMap(here -> access.grants().checkCopy(call, here, original))
                .flatMap(_ -> ObjectRules.copied(original.attributes(), changes))
                .flatMap(it -> maker.mayCopy(call, slot, original, it))
                .flatMap(it -> access.states().checkChange(call, slot, original, it))
                .flatMap(it -> access.states().copied(call, slot, source, original, it));
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes copy))) {
            return wanted.asRefusal();
        }
        return sessions.checkChange(call, session, original.attributes(), copy)
                .flatMap(_ -> checked(call, KeyScope.of(session), copy))
                .flatMap(_ -> access.states().announceCopy(call, slot, source, copy))
                .map(_ -> new Draft(noteMode(call, copy), original.material()))
                .flatMap(draft -> placeOne(call, KeyScope.of(session), changes, draft, Optional.empty()));
    }

    /** Marks a new key as created in approved mode, if it was. */
    Attributes marked(Attributes key, Mechanism mechanism, Operation operation) {
        return software.serves(mechanism, operation) ? marked(key) : key;
    }

    /**
     * Marks a key as created or imported in approved mode, which {@code ModeRefusal.ofKey} requires.
     */
    Attributes marked(Attributes key) {
        if (!software.isInApprovedMode()
                || key.objectClass().filter(ObjectClass::isKey).isEmpty()) {
            return key;
        }
        return key.toBuilder().put(AttributeType.VENDOR_FIPS_APPROVED, true).build();
    }

    /** Marks a derived or unwrapped key only if all its source keys are marked. */
    Attributes marked(Attributes key, List<Attributes> sources, Mechanism mechanism, Operation operation) {
        return sources.stream().allMatch(source -> source.flag(AttributeType.VENDOR_FIPS_APPROVED))
                ? marked(key, mechanism, operation)
                : key;
    }

    /** A key of standard mode can be copied, but that is not an approved service. */
    private Attributes noteMode(Call call, Attributes copy) {
        if (software.isInApprovedMode()) {
            call.indicator().note(ModeRefusal.ofKey(copy, true).isEmpty());
        }
        return copy;
    }

    public Outcome<ObjectHandle> generateKey(Call call, HsmRequest.GenerateKey request) {
        KeyScope scope = request.scope();
        Mechanism mechanism = request.mechanism();
        Template template = request.template();
        Outcome<Attributes> wanted = access.policies()
                .completed(call, scope, template, it -> ObjectRules.generatedSecretKey(mechanism, it))
                .map(it -> marked(it, mechanism, Operation.GENERATE))
                .flatMap(it -> checked(call, scope, it));
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        Supplier<Outcome<ObjectHandle>> make = () -> secretKey(call, scope, mechanism, attributes)
                .flatMap(draft -> placeOne(call, scope, template, draft, request.creation()));
        return once(call, scope, Pace.QUICK, attributes, request.creation(), make);
    }

    Outcome<Draft> secretKey(Call call, KeyScope scope, Mechanism mechanism, Attributes attributes) {
        Function<KeyCustodian, Outcome<Draft>> generate = custodian -> custodian
                .generateSecretKey(attributes.keyType().orElseThrow(), valueBytes(attributes))
                .map(material -> new Draft(attributes, Optional.of(material)))
                .flatMap(draft -> withCheckValue(Outcome.done(custodian), draft));
        return maker.make(call, scope, attributes, mechanism.pace(Operation.GENERATE), generate);
    }

    private static int valueBytes(Attributes key) {
        return key.number(AttributeType.VALUE_LEN).orElseThrow().intValue();
    }

    /** Derives a key from a password. The caller still owns the password. */
    public Outcome<ObjectHandle> passwordKey(
            Call call,
            SessionHandle session,
            MechanismParameters.Password parameters,
            Secret password,
            Template template) {
        Outcome<Attributes> wanted = access.policies()
                .completed(
                        call, KeyScope.of(session), template, it -> ObjectRules.passwordKey(Mechanism.PKCS5_PBKD2, it))
                .map(this::marked)
                .flatMap(it -> checked(call, KeyScope.of(session), it));
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        Pace pace = Mechanism.PKCS5_PBKD2.pace(Operation.GENERATE);
        Function<KeyCustodian, Outcome<KeyMaterial>> derive = custodian -> custodian.deriveFromPassword(
                password, parameters, valueBytes(attributes), () -> call.remainingNanos() > 0);
        Supplier<Outcome<ObjectHandle>> make = () -> maker.make(call, KeyScope.of(session), attributes, pace, derive)
                .map(material -> new Draft(attributes, Optional.of(material)))
                .flatMap(draft -> placeOne(call, KeyScope.of(session), template, draft, Optional.empty()));
        return once(call, KeyScope.of(session), pace, attributes, Optional.empty(), make);
    }

    /**
     * Checks the grants, the key policy and trust rules. Also fails early for a token object in a read-only session and
     * for a private object without a user login.
     */
    Outcome<Attributes> checked(Call call, KeyScope scope, Attributes attributes) {
        return scope.session()
                .map(session -> checkInSession(call, session, attributes))
                .orElseGet(() -> checkWithoutSession(call, scope, attributes))
                .flatMap(_ -> access.policies().enforce(call, scope.slot(), it -> it.checkStored(attributes)))
                .map(_ -> attributes);
    }

    /** Only operators get here, whose grants cover all names. */
    private static Outcome<Outcome.Unit> checkWithoutSession(Call call, KeyScope scope, Attributes attributes) {
        if (!scope.canBeUser() || !(call.principal() instanceof Principal.Operator)) {
            return Outcome.refused(Fault.USER_NOT_LOGGED_IN);
        }
        if (!attributes.flag(AttributeType.TOKEN)) {
            return Outcome.refused(Fault.SESSION_HANDLE_INVALID);
        }
        return GrantChecks.require(call, scope.slot(), Right.CREATE, attributes, Denial.CREATE_NOT_GRANTED)
                .flatMap(_ ->
                        Outcome.enforce(ObjectRules.checkTrust(Attributes.NONE, attributes, Optional.of(Role.USER))));
    }

    private Outcome<Outcome.Unit> checkInSession(Call call, SessionHandle handle, Attributes attributes) {
        Outcome<EdgeSession> found = registry.session(call, handle);
        if (!(found instanceof Outcome.Done<EdgeSession>(EdgeSession session))) {
            return found.asRefusal();
        }
        if (attributes.flag(AttributeType.TOKEN) && !session.isReadWrite()) {
            return Outcome.refused(Fault.SESSION_READ_ONLY);
        }
        if (attributes.flag(AttributeType.PRIVATE)) {
            Outcome<Optional<Role>> login = sessions.login(call, session);
            if (!login.equals(Outcome.done(Optional.of(Role.USER)))) {
                return login.flatMap(_ -> Outcome.refused(Fault.USER_NOT_LOGGED_IN));
            }
        }
        return access.grants()
                .checkCreate(call, session, attributes)
                .flatMap(_ -> sessions.checkCreation(call, handle, attributes));
    }

    private Outcome<ObjectHandle> placeOne(
            Call call, KeyScope scope, Template template, Draft draft, Optional<KeyCreation> creation) {
        try (draft) {
            Draft main = placement.ids().withDefault(draft, template);
            List<Attributes> companions = creation.map(KeyCreation::companions).orElse(List.of());
            if (companions.isEmpty()) {
                return placement.place(call, scope, List.of(main), creation).map(List::getFirst);
            }
            List<Template> templates = companions.stream().map(Template::of).toList();
            Optional<KeyCreation> plain = creation.map(it -> it.withCompanions(List.of()));
            Outcome<List<ObjectHandle>> placed = withDrafts(call, scope, templates, others -> {
                List<Draft> all =
                        Stream.concat(Stream.of(main), others.stream()).toList();
                return placement.place(call, scope, all, plain);
            });
            return placed.map(List::getFirst);
        }
    }
}
