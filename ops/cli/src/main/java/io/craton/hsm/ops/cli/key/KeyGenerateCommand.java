package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.ops.api.key.GenerateRequest;
import io.craton.hsm.ops.api.key.Generated;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Generates a key of any type in {@link KeySpec}. */
@Command(
        name = "generate",
        description = {
            "Generate a key or key pair.",
            "By default, the key has one usage and is not extractable.",
            "",
            "Example:",
            "  craton-admin key generate --token payments --type ec --label signing"
        })
final class KeyGenerateCommand extends AdminCommand {
    @Mixin
    private TokenLogin login = new TokenLogin();

    @Option(
            names = "--type",
            required = true,
            paramLabel = "TYPE",
            description = "A type from the list below. You can add the size, as in rsa-4096.")
    private String type = "";

    @Option(names = "--label", required = true, paramLabel = "LABEL", description = "Name of the key in its token.")
    private String label = "";

    @Option(names = "--id", paramLabel = "HEX", description = "ID of the key (CKA_ID; default: random).")
    private @Nullable String id;

    @Option(names = "--bits", paramLabel = "N", description = "Size of an RSA or secret key.")
    private @Nullable Integer bits;

    @Option(names = "--curve", paramLabel = "CURVE", description = "Curve of an EC key.")
    private @Nullable String curve;

    @Option(
            names = "--parameters",
            paramLabel = "SET",
            description = "Parameter set of a post-quantum key. For HSS and XMSS, it limits the number of signatures.")
    private @Nullable String parameters;

    @Option(names = "--usage", paramLabel = "USAGE", description = KeyCommands.USAGE_HELP)
    private @Nullable String usage;

    @Option(names = "--extractable", description = "Allow the key to be wrapped and transferred to other tokens.")
    private boolean extractable;

    @Option(
            names = "--bound",
            description = "Allow only the standard mechanisms for the key's purpose, such as AES-GCM for encrypt.")
    private boolean bound;

    @Option(
            names = "--unbound",
            description = "Also allow modes such as AES-CBC. By default, a key for encrypt is bound.")
    private boolean unbound;

    @Option(names = "--valid-from", paramLabel = "DATE", description = "First day of use in UTC, as YYYY-MM-DD.")
    private @Nullable String validFrom;

    @Option(names = "--valid-until", paramLabel = "DATE", description = "Last day of use in UTC, as YYYY-MM-DD.")
    private @Nullable String validUntil;

    @Option(names = "--tags", paramLabel = "LIST", description = "Tags of the key: NAME=VALUE, with commas.")
    private @Nullable String tags;

    @Option(
            names = "--limits",
            paramLabel = "LIST",
            description = "Usage limits that the key has from the start, such as sign=1000,sign=10/day.")
    private @Nullable String limits;

    @Option(names = "--rotate-every", paramLabel = "PERIOD", description = "Rotate the key on a schedule, such as 90d.")
    private @Nullable String rotateEvery;

    @Spec
    void listTypes(CommandSpec command) {
        command.usageMessage()
                .footer(Stream.concat(
                                Stream.of("Key types, with their usual sizes (the default first):"),
                                KeySpec.families().stream().map(KeyGenerateCommand::help))
                        .toArray(String[]::new));
    }

    private static String help(KeySpec.Family family) {
        return "  " + family.name()
                + (family.sizes().isEmpty()
                        ? ""
                        : ": --" + family.option().name().toLowerCase(Locale.ROOT) + " "
                                + String.join(", ", family.sizes()));
    }

    private void requireKnownType() throws CliException {
        try {
            KeySpec.named(type);
        } catch (Refusal e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Integer call() throws CliException {
        requireKnownType();
        if (bound && unbound) {
            throw new CliException(ExitCode.USAGE, "Give either --bound or --unbound.");
        }
        GenerateRequest request = new GenerateRequest(
                type,
                label,
                id,
                bits,
                curve,
                usage,
                parameters,
                extractable,
                validFrom,
                validUntil,
                tags,
                bound || unbound ? bound : null,
                limits,
                rotateEvery == null ? null : new Rotations.Schedule(rotateEvery, null, null, null));
        return login.within(client(), (client, token) -> {
            progress("Generating...");
            return report(client.call(KeyApi.GENERATE, request, token), Generated::words);
        });
    }
}
