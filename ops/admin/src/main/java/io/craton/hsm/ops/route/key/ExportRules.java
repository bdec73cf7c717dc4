package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.route.RouteResult;
import java.util.List;
import java.util.Optional;

/** Says why a private or secret key may not be written to a file. */
final class ExportRules {
    private ExportRules() {}

    static RouteResult<Boolean> check(TokenAccess access, ObjectSummary key) {
        return obstacle(key.attributes()).map(ExportRules::refused).orElseGet(() -> active(access, key));
    }

    /** A copy in a file has no state, so only an active key may leave. */
    private static RouteResult<Boolean> active(TokenAccess access, ObjectSummary key) {
        return access.ask(session ->
                        new HsmRequest.GetAttributes(session, key.object(), List.of(AttributeType.VENDOR_KEY_STATE)))
                .then(answers -> {
                    Optional<KeyState> state =
                            answers.getFirst() instanceof AttributeAnswer.Value(AttributeValue.Number(long id))
                                    ? KeyState.withId(id)
                                    : Optional.empty();
                    return state.equals(Optional.of(KeyState.ACTIVE))
                            ? RouteResult.of(true)
                            : refused("its state is "
                                    + state.map(ObjectView::word).orElse("unknown")
                                    + ", which a copy would not enforce");
                });
    }

    /** The reason in the attributes of the key, as a clause. */
    private static Optional<String> obstacle(Attributes key) {
        if (!key.flag(AttributeType.EXTRACTABLE)) {
            return Optional.of("it is not extractable (CKA_EXTRACTABLE), so it never leaves the token");
        }
        if (key.flag(AttributeType.SENSITIVE)) {
            return Optional.of("it is sensitive (CKA_SENSITIVE), so it leaves the token only wrapped by another key");
        }
        if (key.has(AttributeType.VENDOR_USAGE_LIMITS)) {
            return Optional.of("it has usage limits, which a copy would not enforce");
        }
        if (key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return Optional.of("it needs the PIN for each use, and a copy would not");
        }
        if (key.flag(AttributeType.WRAP_WITH_TRUSTED)) {
            return Optional.of("it may leave the token only wrapped by a trusted key (CKA_WRAP_WITH_TRUSTED)");
        }
        return Optional.empty();
    }

    private static RouteResult<Boolean> refused(String reason) {
        return RouteResult.refused(ProblemKind.CONFLICT, "The key cannot be exported: " + reason + ".");
    }
}
