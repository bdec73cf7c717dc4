package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Map;
import java.util.Objects;

/** Maps a problem document of the API to an exit code and a message. */
final class ApiErrors {
    private static final String TYPE = "urn:craton-hsm:problem:";

    private static final String FORCE = " Use --force.";

    /** The node states the facts. These sentences say which options follow from them. */
    private static final Map<Reason, String> ADVICE_BY_REASON = Map.ofEntries(
            Map.entry(
                    KeyRefusal.CURRENT_VERSION,
                    " To destroy all versions, add --all-versions to this command. A key gets another current version with 'key rotate' or 'key rotate --undo'."),
            Map.entry(KeyRefusal.NO_CERTIFICATE, FORCE),
            Map.entry(KeyRefusal.NOT_TRUSTED, FORCE),
            Map.entry(KeyRefusal.NO_LIMITS, FORCE),
            Map.entry(KeyRefusal.NO_OWN_ID, FORCE),
            Map.entry(KeyRefusal.NOT_A_RENEWAL, FORCE),
            Map.entry(Problem.Cause.ACCESS_WOULD_END, FORCE),
            Map.entry(
                    KeyRefusal.DELETION_PROTECTED,
                    " Use 'craton-admin key constraint remove --kind deletion-protection'."),
            Map.entry(KeyRefusal.NO_DEVICE, " Use 'craton-admin token create --device NAME'."),
            Map.entry(KeyRefusal.LABEL_REQUIRED, " Give one with --label."),
            Map.entry(Problem.Cause.NAME_REQUIRED, " Give one with --new-label."),
            Map.entry(Problem.Cause.NAME_OF_SECRET, " To select it, add --secret."),
            Map.entry(Problem.Cause.OLD_KEY_NEEDED, " To do so, add --old-key-saved."),
            Map.entry(Problem.Cause.SIZE_SET_BY_CURVE, " Use --curve."));

    private ApiErrors() {}

    /** @param problem lacks all fields if a proxy has answered */
    static CliException of(int status, Problem problem) {
        String type = Objects.toString(problem.type(), "");
        if (!type.startsWith(TYPE)) {
            return new CliException(exitCode(status, ""), "the node returned status " + status);
        }
        String kind = type.substring(TYPE.length());
        String advice = ADVICE_BY_REASON.entrySet().stream()
                .filter(it -> problem.is(it.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> advice(kind));
        return new CliException(
                exitCode(status, kind),
                PlainText.of(problem.detail()) + advice,
                kind,
                Objects.toString(problem.fault(), ""));
    }

    /** For a refusal whose problem document was lost. */
    static CliException notSignedIn(boolean wasSignIn) {
        String kind = "not-signed-in";
        return new CliException(
                ExitCode.DENIED,
                wasSignIn
                        ? "Sign-in failed. Check what you entered; if it is right, ask your security officer."
                        : "Your sign-in has ended, or your certificate was refused or needs a one-time code."
                                + " Run 'craton-admin login', which says which.",
                kind);
    }

    private static int exitCode(int status, String kind) {
        return switch (kind) {
            case "malformed-request", "method-not-allowed", "too-large", "wrong-content-type" -> ExitCode.USAGE;
            case "not-signed-in", "code-needed", "not-allowed", "wrong-pin", "wrong-secret", "pin-locked" ->
                ExitCode.DENIED;
            case "unavailable" -> ExitCode.UNAVAILABLE;
            // A problem type without a case above, for example from a newer node.
            default ->
                switch (status) {
                    case 401, 403 -> ExitCode.DENIED;
                    case 503 -> ExitCode.UNAVAILABLE;
                    default -> ExitCode.FAILED;
                };
        };
    }

    private static String advice(String kind) {
        return switch (kind) {
            case "not-signed-in" -> " Run 'craton-admin login', or specify another --profile.";
            case "code-needed" -> " Run 'craton-admin login'.";
            case "pin-locked" ->
                " A security officer can set a new user PIN with 'craton-admin pin reset', or unlock the"
                        + " PIN with 'craton-admin token unlock'.";
            case "unavailable", "outcome-unknown" -> " Run 'craton-admin status' to see which nodes are reachable.";
            case "ambiguous-name" -> " Give --handle N instead of the name.";
            case "name-taken" -> " Choose another label or ID, or replace that key with 'craton-admin key rotate'.";
            case "sealed" -> " Run 'craton-admin unseal'.";
            case "too-many-requests" -> " Wait a second and try again.";
            default -> "";
        };
    }
}
