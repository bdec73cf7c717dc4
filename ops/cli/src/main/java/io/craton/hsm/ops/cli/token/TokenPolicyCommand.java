package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes the policy of a token. */
@Command(
        name = "policy",
        description = {
            "Change the policy of a token. The change applies at once on all nodes, and 'token show' shows the result.",
            "",
            "Example: craton-admin token policy --token legacy --add-exemption sha1-signing"
        })
final class TokenPolicyCommand extends AdminCommand {
    @Mixin
    private TokenOption token = new TokenOption();

    @Option(
            names = "--key-policy",
            paramLabel = "POLICY",
            description =
                    "strict, or compatible for only the rules of PKCS#11, under which users can reveal extractable keys.")
    private @Nullable String keyPolicy;

    @Option(
            names = "--add-exemption",
            paramLabel = "EXEMPTION",
            split = ",",
            completionCandidates = Exemptions.class,
            description = "What to allow: ${COMPLETION-CANDIDATES}. Can be repeated.")
    private @Nullable List<String> allow;

    @Option(
            names = "--remove-exemption",
            paramLabel = "EXEMPTION",
            split = ",",
            completionCandidates = Exemptions.class,
            description = "What to allow no longer. Can be repeated.")
    private @Nullable List<String> forbid;

    static final class Exemptions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Exemption.words().iterator();
        }
    }

    @Override
    public Integer call() throws CliException {
        AdminClient client = client();
        var request = new TokenApi.PolicyRequest(keyPolicy, allow, forbid);
        return report(client.call(TokenApi.SET_POLICY, request, token.slot(client)), TokenApi.TokenChanged::words);
    }
}
