package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenRefusals;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * One operation with one version of a key. The token decides whether it is allowed, and this class explains why not. It
 * is for the packages of this module.
 */
public final class VersionOperation {
    private final TokenAccess token;
    private final String name;
    private final Key.Version version;
    private final Operation operation;
    private final Scheme scheme;
    private final Attributes attributes;
    private final MechanismChoice choice;
    private final Octets context;
    private final SubkeyUse subkey;
    private final boolean wrapsData;

    /** @throws Refusal if no mechanism fits the key and the choice */
    VersionOperation(
            TokenAccess token,
            String name,
            Key.Version version,
            Operation operation,
            Scheme.Purpose purpose,
            MechanismChoice choice,
            Octets context) {
        VersionDetails details = token.details(version);
        this.token = token;
        this.name = name;
        this.version = version;
        this.operation = operation;
        this.attributes = details.attributes();
        this.choice = choice;
        this.context = context;
        this.subkey = SubkeyUse.of(attributes, purpose, choice, context, this::subject);
        this.scheme = scheme(purpose, subkey.attributes(attributes));
        this.wrapsData = purpose == Scheme.Purpose.DATA_WRAPPING || purpose == Scheme.Purpose.EXPLICIT_WRAPPING;
    }

    /** If the key allows no mechanism that fits, the token gets the usual one, and refuses and records the use. */
    private Scheme scheme(Scheme.Purpose purpose, Attributes key) {
        Optional<Scheme> allowed = Scheme.of(purpose, key, choice);
        return allowed.isPresent()
                ? allowed.get()
                : Scheme.of(
                                purpose,
                                key.toBuilder()
                                        .remove(AttributeType.ALLOWED_MECHANISMS)
                                        .build(),
                                choice)
                        .orElseThrow(() -> unsuitable(purpose));
    }

    /** Uses the selected part of a key, whatever the stage of its version. */
    public static VersionOperation ofSelected(
            TokenAccess token, Key key, Operation operation, Scheme.Purpose purpose, MechanismChoice choice) {
        Key.Version version = key.selectedVersion();

        List<Key.Part> parts = version.parts().stream()
                .filter(it ->
                        it.handle().equals(version.handle()) || it.handle().equals(key.selected()))
                .toList();
        VersionOperation use =
                new VersionOperation(token, key.name(), version.with(parts), operation, purpose, choice, Octets.EMPTY);
        if (!use.part().equals(key.selected())) {
            throw Refusal.of(
                            Fault.KEY_FUNCTION_NOT_PERMITTED,
                            "This part of " + use.key() + " cannot " + KeyWording.word(operation) + ".")
                    .because(KeyRule.OPERATION_NOT_PERMITTED);
        }
        return use;
    }

    Scheme scheme() {
        return scheme;
    }

    public Mechanism mechanism() {
        return scheme.mechanism();
    }

    int number() {
        return version.number();
    }

    /** Those of the main part. */
    public Attributes attributes() {
        return attributes;
    }

    public SignatureFormat format() {
        return new SignatureFormat(scheme, attributes, choice);
    }

    public byte[] sign(byte[] data) {
        KeyOperations.checkLength("message", data, KeyOperations.MAX_DATA_BYTES);
        Slice input = scheme.toBeSigned(data);
        SignatureFormat format = format();
        return format.encoded(ask(format.toSign(), (session, use) -> new HsmRequest.Sign(session, use, input)));
    }

    /** False if the signature or MAC is wrong or malformed. */
    public boolean verify(byte[] data, byte[] signature) {
        KeyOperations.checkLength("message", data, KeyOperations.MAX_DATA_BYTES);
        KeyOperations.checkLength("signature", signature, KeyOperations.MAX_DATA_BYTES);
        Slice input = scheme.toBeSigned(data);
        SignatureFormat format = format();
        byte[] decoded = format.decoded(signature);
        return isValid(() ->
                ask(format.toVerify(decoded), (session, use) -> new HsmRequest.Verify(session, use, input, decoded)));
    }

    /** Runs a verification, and returns false if the token has rejected the signature. */
    public static boolean isValid(Runnable verification) {
        try {
            verification.run();
            return true;
        } catch (Refusal refusal) {
            if (refusal.is(Fault.SIGNATURE_INVALID) || refusal.is(Fault.SIGNATURE_LEN_RANGE)) {
                return false;
            }
            throw refusal;
        }
    }

    public <R> R ask(MechanismParameters parameters, BiFunction<SessionHandle, OperationSpec, HsmRequest<R>> request) {
        OperationSpec.Intent intent = wrapsData ? OperationSpec.Intent.WRAPS_DATA : OperationSpec.Intent.PLAIN;
        OperationSpec use = new OperationSpec(
                scheme.mechanism(), subkey.parameters(parameters, context), part(), Optional.empty(), intent);
        return token.inSession(session -> request.apply(session, use), this::explained);
    }

    /** The same for a request that creates a key, whose name must be free. */
    public <R> Key create(
            String newName,
            KeyCreation creation,
            MechanismParameters parameters,
            BiFunction<SessionHandle, OperationSpec, HsmRequest.Creating<R>> request) {
        NameRules.check(newName);
        OperationSpec use = new OperationSpec(scheme.mechanism(), parameters, part());
        return token.createKey(newName, creation, request.apply(token.session(), use), this::explained);
    }

    private ObjectHandle part() {
        if (subkey != SubkeyUse.NONE) {
            return version.handle();
        }
        ObjectClass half = LimitedOperation.of(operation).orElseThrow().halfOfPair();
        return version.first(ObjectClass.SECRET_KEY)
                .or(() -> version.first(half))
                .orElseThrow(() -> Refusal.conflict(
                        subject() + " has no " + KeyWording.word(half).replace('-', ' ') + " that you may use."))
                .handle();
    }

    private Refusal unsuitable(Scheme.Purpose purpose) {
        String type = attributes.keyType().isPresent() ? KeySpec.describe(attributes) : "not a key";
        return Refusal.of(
                Fault.MECHANISM_INVALID,
                subject() + " (" + type + ") has no mechanism for " + purpose.words()
                        + (choice.isOpen() ? "." : " with the chosen algorithm, hash and salt."));
    }

    private Refusal explained(Outcome.Refused<?> refused, Call call) {
        Fault fault = refused.fault();
        if (Denial.of(refused).equals(Optional.of(Denial.USE_NOT_GRANTED))) {
            Right missing =
                    refused.reason(MissingRight.class).map(MissingRight::right).orElse(Right.of(operation));
            String action = missing == Right.of(operation)
                    ? KeyWording.word(operation) + " with " + key()
                    : missing.text() + " with " + key() + ", which this use of " + scheme.mechanism()
                            + " could also do";
            return TokenRefusals.notGranted(fault, action, missing.text());
        }
        if (refused.isRefused(KeyRule.KEY_DISABLED)) {
            return TokenAccess.refusal(KeyRefusal.of(version.holds()));
        }
        Optional<Refusal> constrained = refused.reason(KeyRule.class).flatMap(this::constrained);
        if (constrained.isPresent()) {
            return constrained.get();
        }
        boolean isForbiddenByState =
                call.names().keyState().filter(it -> !it.permits(operation)).isPresent();
        if (Denial.of(refused).isPresent() || (refused.reason(KeyRule.class).isPresent() && !isForbiddenByState)) {
            return token.explained(refused, call);
        }
        if (fault == Fault.MECHANISM_INVALID && token.device().isPresent()) {
            return Refusal.of(
                    fault,
                    subject()
                            + (subkey == SubkeyUse.NONE
                                    ? " cannot " + KeyWording.word(operation) + " with " + scheme.mechanism()
                                            + ": its device or this node does not offer that."
                                    : " is in a device, which derives no HMAC key from it. Use a key of the type hmac."));
        }
        return switch (fault) {
            case KEY_FUNCTION_NOT_PERMITTED -> {
                Refusal refusal = Refusal.of(fault, subject() + forbidden(call));
                yield refused.reason().isEmpty() && lacksUsage()
                        ? refusal.because(KeyRule.OPERATION_NOT_PERMITTED)
                        : refusal;
            }
            case KEY_EXHAUSTED ->
                Refusal.of(
                        fault,
                        subject() + " cannot " + KeyWording.word(operation)
                                + ": it has reached a usage limit, or its count is unknown after a restore.");
            case USER_NOT_LOGGED_IN ->
                Refusal.of(fault, subject() + " needs the user PIN for each use. Use it through PKCS#11.");
            case MECHANISM_INVALID ->
                Refusal.of(
                        fault,
                        "This node does not serve the mechanism " + scheme.mechanism() + " to "
                                + KeyWording.word(operation) + " with " + key()
                                + ". See 'craton-admin mechanism list'.");
            case DATA_LEN_RANGE ->
                Refusal.of(
                        fault,
                        switch (scheme.mechanism().algorithm()) {
                                    case AES_KW -> "The data must have 16, 24 or a larger multiple of 8 bytes for ";
                                    case AES_ECB, AES_CBC ->
                                        "Without padding, the data must have a multiple of 16 bytes for ";
                                    default -> "The data is too long for ";
                                }
                                + key() + ".");
            case ENCRYPTED_DATA_INVALID, ENCRYPTED_DATA_LEN_RANGE -> undecryptable();
            case MECHANISM_PARAM_INVALID ->
                Refusal.of(
                        fault,
                        "The parameters are not valid for " + scheme.mechanism() + " with " + key()
                                + (token.device().isPresent() ? ", or its device does not accept them." : "."));
            case WRAPPED_KEY_INVALID, WRAPPED_KEY_LEN_RANGE ->
                Refusal.of(
                        Fault.WRAPPED_KEY_INVALID,
                        "The wrapped key or ciphertext is damaged, is of another type, or was made with another key or version.");
            default -> token.explained(refused, call);
        };
    }

    private boolean lacksUsage() {
        LimitedOperation use = LimitedOperation.of(operation).orElseThrow();
        return version.parts().stream().noneMatch(it -> use.isPermittedBy(it.attributes()));
    }

    private String forbidden(Call call) {
        String verb = KeyWording.word(operation);
        return call.names()
                .keyState()
                .filter(state -> !state.permits(operation))
                .map(state -> " is " + state.word() + ", so it cannot " + verb + ".")
                .orElseGet(() -> notPermitted(verb));
    }

    private String notPermitted(String verb) {
        return " is not permitted to " + verb + " with " + scheme.mechanism() + ". Check its usages and mechanisms.";
    }

    /** Empty unless the rule is that of a constraint, or of the mechanisms that the key is bound to. */
    private Optional<Refusal> constrained(KeyRule rule) {
        KeyConstraints ofKey = version.status().record().constraints().ofKey();
        String verb = !wrapsData ? KeyWording.word(operation) : operation == Operation.ENCRYPT ? "wrap" : "unwrap";
        if (rule == KeyRule.BELOW_MINIMUM_VERSION) {
            return Optional.of(
                    version.number() < ofKey.minDecryptionVersion()
                            ? tooOld(version.number(), "decryption", ofKey.minDecryptionVersion())
                            : tooOld(version.number(), "encryption", ofKey.minEncryptionVersion()));
        }
        if (rule == KeyRule.MECHANISM_NOT_ALLOWED) {
            return Optional.of(Refusal.of(rule.fault(), subject() + notPermitted(verb)));
        }
        if (rule == KeyRule.KEY_AWAITS_DELETION) {
            return Optional.of(
                    Refusal.of(rule.fault(), subject() + " is scheduled for deletion, so it cannot " + verb + ".")
                            .because(rule));
        }
        if (rule == KeyRule.KEY_OUTSIDE_PERIOD) {
            return Optional.of(Refusal.of(
                    rule.fault(), subject() + " has expired or is not valid yet, so it cannot " + verb + "."));
        }
        return rule == KeyRule.OPERATION_NOT_PERMITTED
                ? Optional.of(Refusal.of(
                        rule.fault(),
                        subject() + " may not " + verb + ": its permitted operations (key_ops) exclude that."))
                : Optional.empty();
    }

    /** Clients of Vault search for these words. */
    static Refusal tooOld(int version, String use, int minimum) {
        return Refusal.of(
                Fault.KEY_FUNCTION_NOT_PERMITTED,
                "Version " + version + " of the key is disallowed by policy (too old): the minimum " + use
                        + " version is " + minimum + ".");
    }

    /** The same for every cause, so that it tells an attacker nothing. */
    public static Refusal undecryptable() {
        return Refusal.of(
                Fault.ENCRYPTED_DATA_INVALID,
                "The ciphertext is damaged, or was made with another key, version, context or associated data.");
    }

    private String subject() {
        return "Version " + version.number() + " of " + key();
    }

    private String key() {
        return "the key " + Wording.quote(Printable.shortened(name)) + " in token " + token.name();
    }
}
