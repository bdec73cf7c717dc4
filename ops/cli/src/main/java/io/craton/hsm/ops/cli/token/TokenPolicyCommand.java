package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes the policy of a token. */
@Command(
        name = "policy",
        description = {
            "Change a token's security rules, with immediate effect.",
            "",
            "Example:",
            "  craton-admin token policy --token legacy --add-exemption sha1-signing"
        })
final class TokenPolicyCommand extends AdminCommand {
    @Mixin
    private TokenOption token = new TokenOption();

    @Option(
            names = "--key-policy",
            paramLabel = "POLICY",
            description = "strict or compatible. With compatible, only the PKCS#11 rules apply, so users can"
                    + " reveal extractable keys.")
    private @Nullable String keyPolicy;

    @Option(
            names = "--add-exemption",
            paramLabel = "EXEMPTION",
            split = ",",
            completionCandidates = Exemptions.class,
            description = "Allow an exception: ${COMPLETION-CANDIDATES}. Repeatable.")
    private @Nullable List<String> allow;

    @Option(
            names = "--remove-exemption",
            paramLabel = "EXEMPTION",
            split = ",",
            completionCandidates = Exemptions.class,
            description = "Remove an exception. Repeatable.")
    private @Nullable List<String> forbid;

    @Option(
            names = "--min-pin-length",
            paramLabel = "BYTES",
            description = "Minimum length of new PINs, 6 to 64. The current PINs stay valid.")
    private @Nullable Integer minPinLength;

    @Option(
            names = "--keep-deleted",
            paramLabel = "DAYS",
            description =
                    "For how many days you can undelete a key, or the token: 0 to 90. Less than 7 needs approval by default.")
    private @Nullable Integer keepDeleted;

    static final class Exemptions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Exemption.words().iterator();
        }
    }

    @Override
    public Integer call() throws CliException {
        // They are separate operations, and one could wait for its approval after the other was made.
        boolean changesPolicy = keyPolicy != null || allow != null || forbid != null;
        if (Stream.of(minPinLength != null, keepDeleted != null, changesPolicy)
                        .filter(it -> it)
                        .count()
                != 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "specify either --min-pin-length, or --keep-deleted, or --key-policy and exemptions");
        }
        AdminClient client = client();
        int slot = token.slot(client);
        if (keepDeleted != null) {
            return report(
                    client.call(TokenApi.SET_RETENTION, new TokenApi.RetentionRequest(keepDeleted), slot),
                    TokenApi.TokenChanged::words);
        }
        return report(
                minPinLength == null
                        ? client.call(TokenApi.SET_POLICY, new TokenApi.PolicyRequest(keyPolicy, allow, forbid), slot)
                        : client.call(TokenApi.SET_PIN_POLICY, new TokenApi.PinPolicyRequest(minPinLength), slot),
                TokenApi.TokenChanged::words);
    }
}
