package io.craton.hsm.keys;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Optional;
import java.util.function.BiFunction;

/** One operation with one version of a key. The token decides whether it is allowed, and this class explains why not. */
final class VersionInUse {
    private final TokenAccess token;
    private final String name;
    private final Key.Version version;
    private final Operation operation;
    private final Scheme scheme;

    /** @throws Refusal if no mechanism fits the key and the choice */
    VersionInUse(
            TokenAccess token,
            String name,
            Key.Version version,
            Operation operation,
            Scheme.Purpose purpose,
            MechanismChoice choice) {
        this.token = token;
        this.name = name;
        this.version = version;
        this.operation = operation;
        // A key has only the short attributes of its other versions.
        Attributes key = version.stage() == Key.Stage.CURRENT
                ? version.main().attributes()
                : token.object(version.handle()).attributes();
        this.scheme = Scheme.of(purpose, key, choice).orElseThrow(() -> unsuitable(key, purpose, choice));
    }

    Scheme scheme() {
        return scheme;
    }

    <R> R ask(MechanismParameters parameters, BiFunction<SessionHandle, OperationSpec, HsmRequest<R>> request) {
        OperationSpec use = new OperationSpec(scheme.mechanism(), parameters, part());
        return token.inSession(session -> request.apply(session, use), this::explained);
    }

    private ObjectHandle part() {
        ObjectClass half = LimitedOperation.of(operation).orElseThrow().halfOfPair();
        return version.first(ObjectClass.SECRET_KEY)
                .or(() -> version.first(half))
                .orElseThrow(() -> Refusal.conflict(
                        subject() + " has no " + KeyWords.word(half).replace('-', ' ') + " that you may use."))
                .handle();
    }

    private Refusal unsuitable(Attributes key, Scheme.Purpose purpose, MechanismChoice choice) {
        String type = key.keyType().isPresent() ? KeySpec.describe(key) : "not a key";
        return Refusal.of(
                Fault.MECHANISM_INVALID,
                subject() + " (" + type + ") has no mechanism for " + purpose.words()
                        + (choice.equals(MechanismChoice.DEFAULT) ? "." : " with the chosen algorithm and hash."));
    }

    private Refusal explained(Fault fault, Call call) {
        Optional<Denial> denial = call.access().denial().filter(it -> !it.isConcealed());
        if (denial.filter(Denial::isRateLimit).isPresent()) {
            return new Refusal(
                    ProblemKind.TOO_MANY_REQUESTS,
                    fault,
                    "The application has exceeded its rate limit. Try again later.");
        }
        if (denial.isPresent()) {
            return new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    fault,
                    "The application has no right to " + KeyWords.word(operation) + " with " + key() + ".");
        }
        return switch (fault) {
            case KEY_FUNCTION_NOT_PERMITTED -> Refusal.of(fault, subject() + forbidden(call));
            case KEY_EXHAUSTED ->
                Refusal.of(
                        fault,
                        subject() + " cannot " + KeyWords.word(operation)
                                + ": it has reached a usage limit, or its count is unknown after a restore.");
            case USER_NOT_LOGGED_IN ->
                Refusal.of(fault, subject() + " needs the user PIN for each use. Use it through PKCS#11.");
            case MECHANISM_INVALID ->
                Refusal.of(fault, "This node does not serve the mechanism " + scheme.mechanism() + ".");
            case DATA_LEN_RANGE -> Refusal.of(fault, "The data is too long for " + key() + ".");
            case ENCRYPTED_DATA_INVALID, ENCRYPTED_DATA_LEN_RANGE -> undecryptable();
            default -> Refusal.of(fault);
        };
    }

    private String forbidden(Call call) {
        String verb = KeyWords.word(operation);
        return call.rules()
                .keyState()
                .filter(state -> !state.permits(operation))
                .map(state -> " is " + state.word() + ", so it cannot " + verb + ".")
                .orElseGet(() -> " is not permitted to " + verb + " with " + scheme.mechanism() + ".");
    }

    /** The same for every cause, so that it tells an attacker nothing. */
    static Refusal undecryptable() {
        return Refusal.of(
                Fault.ENCRYPTED_DATA_INVALID,
                "The ciphertext is damaged, or was made with another key, version or associated data.");
    }

    private String subject() {
        return "Version " + version.number() + " of " + key();
    }

    private String key() {
        return "the key " + Wording.quote(Printable.shortened(name)) + " in token " + token.name();
    }
}
