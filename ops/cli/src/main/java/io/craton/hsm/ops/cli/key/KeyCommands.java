package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.Paging;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keys as operators see them: a key pair and its certificates are one key. */
@Command(
        name = "key",
        description = "List, inspect, generate, import and destroy keys, and see who uses them.",
        subcommands = {
            KeyCommands.ListKeys.class,
            KeyCommands.Show.class,
            KeyCommands.PublicKey.class,
            KeyCommands.Certificates.class,
            KeyLimitCommands.class,
            KeyCertificateCommands.Csr.class,
            KeyCertificateCommands.SelfSign.class,
            AttestCommands.Attest.class,
            AttestCommands.UsageStatement.class,
            ObjectCommands.Generate.class,
            KeyImportCommand.class,
            KeyExportCommand.class,
            KeyStateCommands.Show.class,
            KeyStateCommands.Suspend.class,
            KeyStateCommands.Activate.class,
            KeyStateCommands.Deactivate.class,
            KeyStateCommands.Compromise.class,
            KeyCommands.Destroy.class,
            RotationCommands.Rotate.class,
            RotationCommands.Versions.class,
            RotationCommands.class,
            InventoryCommand.class,
            KeyUsageCommand.class,
            KeyCommands.Busiest.class
        })
public final class KeyCommands {
    static final String USAGE_HELP =
            "What the key is for: sign, encrypt, wrap or derive, or several with commas (default: depends on the key type).";

    private KeyCommands() {}

    @Command(
            name = "list",
            description = {
                "List the keys of a token, with their use.",
                "",
                "Example: craton-admin key list --token payments --unused-days 90"
            })
    static final class ListKeys extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Option(names = "--search", paramLabel = "TEXT", description = "Part of the label, or a whole ID.")
        private @Nullable String search;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description = "key-pair, private-key, public-key, secret-key, certificate or data.")
        private @Nullable String kind;

        @Option(names = "--type", paramLabel = "TYPE", description = "Key type, for example rsa, ec or aes.")
        private @Nullable String keyType;

        @Option(names = "--usage", paramLabel = "USAGE", description = "A usage, for example sign or decrypt.")
        private @Nullable String usage;

        @Option(
                names = "--state",
                paramLabel = "STATE",
                description = "pre-active, active, suspended, deactivated, compromised, no-usage or not-approved.")
        private @Nullable String state;

        @Option(
                names = "--unused-days",
                paramLabel = "N",
                description = "Only keys without a recorded use in the last N days.")
        private @Nullable Integer unusedDays;

        @Option(
                names = "--sort",
                paramLabel = "COLUMN",
                description =
                        "label (default), algorithm, id, state, created, last-used or uses. A leading minus reverses the order: --sort=-uses.")
        private @Nullable String sort;

        @Option(names = "--limit", paramLabel = "N", description = "Maximum number of keys, up to 1000 (default).")
        private int limit = 1_000;

        @Option(names = "--cursor", paramLabel = "TEXT", description = "Continue an earlier listing from this cursor.")
        private @Nullable String cursor;

        @Override
        public Integer call() throws CliException {
            StringJoiner query = new StringJoiner("&", "?", "").add("limit=" + limit);
            ObjectCommands.Search.add(query, "search", search);
            ObjectCommands.Search.add(query, "kind", kind);
            ObjectCommands.Search.add(query, "keyType", keyType);
            ObjectCommands.Search.add(query, "usage", usage);
            ObjectCommands.Search.add(query, "state", state);
            ObjectCommands.Search.add(query, "unusedDays", unusedDays == null ? null : unusedDays.toString());
            ObjectCommands.Search.add(query, "sort", sort);
            ObjectCommands.Search.add(query, "cursor", cursor);
            return login.within(
                    client(), (client, session) -> show(client.get(AdminOperation.KEY_LIST.pathWith(session) + query)));
        }

        private int show(JsonNode found) {
            print(found, () -> KeyText.list(found.path("keys")));
            new Paging().noteIfTruncated(this, found);
            if (found.path("truncated").asBoolean()) {
                note("The token has too many objects, so only the oldest were examined. Use --search to find others.");
            }
            return ExitCode.OK;
        }
    }

    /** A command that works on the details of one key. */
    abstract static class OfKey extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Mixin
        private KeySelection key = new KeySelection();

        @Override
        public final Integer call() throws CliException {
            key.check();
            return login.within(client(), (client, session) -> run(client, session, key.details(client, session)));
        }

        abstract int run(AdminClient client, String session, JsonNode details) throws CliException;

        final int printField(JsonNode details, String field, String text) {
            print(JsonNodeFactory.instance.objectNode().set(field, details.get(field)), () -> text);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "show",
            description = {
                "Show a key: its usage, who created it, who may use it and who did.",
                "",
                "Example: craton-admin key show --token payments signing"
            })
    static final class Show extends OfKey {
        @Override
        int run(AdminClient client, String session, JsonNode details) {
            print(details, () -> KeyText.details(details));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "public-key",
            description = {
                "Print the public key as PEM, or for OpenSSH.",
                "",
                "Example: craton-admin key public-key --token payments --public signing > signing.pem"
            })
    static final class PublicKey extends OfKey {
        @Option(names = "--openssh", description = "Print a line for authorized_keys, with the label as its comment.")
        private boolean forOpenSsh;

        @Override
        int run(AdminClient client, String session, JsonNode details) throws CliException {
            if (!details.has("publicKey")) {
                throw new CliException(ExitCode.FAILED, "this key has no public key");
            }
            if (forOpenSsh && !details.has("openSshKey")) {
                throw new CliException(ExitCode.FAILED, "OpenSSH supports only RSA, Ed25519, P-256, P-384 and P-521");
            }
            return forOpenSsh
                    ? printField(
                            details, "openSshKey", details.path("openSshKey").asText() + System.lineSeparator())
                    : printField(details, "publicKey", details.path("publicKey").asText());
        }
    }

    @Command(
            name = "certificates",
            description = {
                "Print the certificates of a key as PEM.",
                "",
                "Example: craton-admin key certificates --token payments --public signing"
            })
    static final class Certificates extends OfKey {
        @Override
        int run(AdminClient client, String session, JsonNode details) throws CliException {
            if (details.path("certificates").isEmpty()) {
                throw new CliException(ExitCode.FAILED, "this key has no certificate");
            }
            return printField(
                    details,
                    "certificates",
                    ClusterText.stream(details.path("certificates"))
                            .map(it -> it.path("pem").asText())
                            .collect(Collectors.joining()));
        }
    }

    @Command(
            name = "destroy",
            description = {
                "Destroy a key permanently, with its public key and certificates.",
                "",
                "Example: craton-admin key destroy --token payments old-signing"
            })
    static final class Destroy extends OfKey {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, String session, JsonNode details) throws CliException {
            confirmation.require(() -> details.path("loss").asText());
            List<String> objects = ClusterText.stream(details.path("objects"))
                    .map(it -> it.path("object").asText())
                    .toList();
            String others = objects.size() == 1 ? "" : "?with=" + String.join(",", objects.subList(1, objects.size()));
            return done(
                    client.delete(AdminOperation.OBJECT_DESTROY.pathWith(session, objects.getFirst()) + others),
                    "Key destroyed (" + (objects.size() == 1 ? "object " : "objects ") + String.join(", ", objects)
                            + ").");
        }
    }

    @Command(
            name = "busiest",
            description = {
                "Show the most used keys and the most active applications of all tokens.",
                "",
                "Example: craton-admin key busiest --days 7"
            })
    static final class Busiest extends AdminCommand {
        @Option(
                names = "--days",
                paramLabel = "N",
                description = "Days in UTC including today, up to 30 (default: ${DEFAULT-VALUE}).")
        private int days = 2;

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "Maximum number of keys and of applications (default: ${DEFAULT-VALUE}).")
        private int limit = 10;

        @Override
        public Integer call() throws CliException {
            JsonNode usage = client().get(AdminOperation.USAGE_SHOW.pathWith() + "?days=" + days + "&limit=" + limit);
            print(usage, () -> KeyText.busiest(usage));
            if (!usage.path("unavailableSlots").isEmpty()) {
                note("These slots did not answer and are missing: "
                        + ClusterText.joined(usage.path("unavailableSlots")));
            }
            return ExitCode.OK;
        }
    }
}
