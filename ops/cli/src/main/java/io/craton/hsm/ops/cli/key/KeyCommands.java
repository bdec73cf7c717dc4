package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.UsageView;
import io.craton.hsm.ops.api.key.CertificateEntry;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.KeySearch;
import io.craton.hsm.ops.api.key.ObjectList;
import io.craton.hsm.ops.api.key.ObjectSearch;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Paging;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keys as operators see them: a key pair and its certificates are one key. */
@Command(
        name = "key",
        description = "Create, list, rotate and delete keys, and see who uses them.",
        subcommands = {
            KeyCommands.ListKeys.class,
            KeyCommands.Find.class,
            KeyCommands.Show.class,
            KeyCommands.PublicKey.class,
            KeyLimitCommands.class,
            KeyCertificateCommands.Csr.class,
            KeyCertificateCommands.SelfSign.class,
            AttestCommands.Attest.class,
            KeyGenerateCommand.class,
            KeyTagsCommand.class,
            KeyRenameCommand.class,
            KeyImportCommand.class,
            KeyExportCommand.class,
            KeyStateCommands.Show.class,
            KeyStateCommands.Suspend.class,
            KeyStateCommands.Activate.class,
            KeyStateCommands.Deactivate.class,
            KeyStateCommands.Compromise.class,
            KeyStateCommands.Disable.class,
            KeyStateCommands.Enable.class,
            KeyConstraintCommands.RequireApproval.class,
            KeyConstraintCommands.class,
            KeyDeletionCommands.Destroy.class,
            KeyDeletionCommands.class,
            DeletedKeyCommands.ListDeleted.class,
            DeletedKeyCommands.Undelete.class,
            DeletedKeyCommands.Purge.class,
            RotationCommands.Rotate.class,
            RotationCommands.Versions.class,
            RotationCommands.class,
            InventoryCommand.class,
            KeyUsageCommand.class,
            KeyCommands.Busiest.class
        })
public final class KeyCommands {
    static final String USAGE_HELP =
            "What the key is for: sign, encrypt, wrap, derive or encapsulate, or several with commas (default: depends"
                    + " on the key type).";

    private KeyCommands() {}

    @Command(
            name = "list",
            description = {
                "List the keys of a token, and how much they are used.",
                "",
                "Example:",
                "  craton-admin key list --token payments --unused-days 90"
            })
    static final class ListKeys extends AdminCommand {
        private static final String EDWARDS = "ec-edwards";

        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Option(names = "--search", paramLabel = "TEXT", description = "Part of the label, or a whole ID.")
        private @Nullable String search;

        @Option(names = "--label", paramLabel = "LABEL", description = "The exact label. Fast even in large tokens.")
        private @Nullable String label;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description = "key-pair, private-key, public-key, secret-key, certificate or data (secrets).")
        private @Nullable String kind;

        @Option(names = "--type", paramLabel = "TYPE", description = "Key type, for example rsa, ec or aes.")
        private @Nullable String keyType;

        @Option(names = "--usage", paramLabel = "USAGE", description = "A purpose, such as sign or decrypt.")
        private @Nullable String usage;

        @Option(
                names = "--state",
                paramLabel = "STATE",
                description = "enabled, decrypt-only, disabled, or a cause such as suspended or expired.")
        private @Nullable String state;

        @Option(names = "--unused-days", paramLabel = "N", description = "Only keys not used in the last N days.")
        private @Nullable Integer unusedDays;

        @Option(
                names = "--tags",
                paramLabel = "LIST",
                description = "Only keys with all these tags: NAME=VALUE or NAME, with commas.")
        private @Nullable String tags;

        @Option(
                names = "--sort",
                paramLabel = "COLUMN",
                description = "label (default), algorithm, id, state, created, last-used or uses. Reverse it with"
                        + " --sort=-uses. Large tokens sort only by handle.")
        private @Nullable String sort;

        @Option(names = "--objects", description = "List the individual PKCS#11 objects instead of keys.")
        private boolean asObjects;

        @Mixin
        private Paging paging = new Paging();

        private boolean hasEdwardsKey;
        private boolean isUnsorted;

        @Override
        public Integer call() throws CliException {
            if (asObjects && (usage != null || state != null || unusedDays != null || tags != null || sort != null)) {
                throw new CliException(
                        ExitCode.USAGE, "the filters for --objects are --search, --label, --kind and --type");
            }
            return login.within(client(), asObjects ? this::objects : this::keys);
        }

        private int keys(AdminClient client, TokenTarget token) throws CliException {
            paging.print(
                    this,
                    "keys",
                    (cursor, limit) -> {
                        KeySearch filter = new KeySearch(
                                search,
                                label,
                                kind,
                                keyType,
                                usage,
                                state,
                                unusedDays,
                                tags,
                                sort,
                                null,
                                cursor,
                                limit);
                        Response<KeyList> page = client.call(KeyApi.LIST, filter, token);
                        hasEdwardsKey |= page.value().keys().stream().anyMatch(it -> EDWARDS.equals(it.keyType()));
                        isUnsorted = page.value().total() == null;
                        return page;
                    },
                    KeyText::list);
            return notes();
        }

        private int objects(AdminClient client, TokenTarget token) throws CliException {
            paging.print(
                    this,
                    "objects",
                    (cursor, limit) -> {
                        ObjectSearch filter = new ObjectSearch(label, search, null, kind, keyType, cursor, limit);
                        Response<ObjectList> page = client.call(KeyApi.LIST_OBJECTS, filter, token);
                        hasEdwardsKey |= page.value().objects().stream().anyMatch(it -> EDWARDS.equals(it.keyType()));
                        return page;
                    },
                    KeyText::objects);
            return notes();
        }

        private int notes() {
            if (isUnsorted && sort == null && label == null) {
                note("The token is large, so its keys are listed oldest first.");
            }
            // A libp11 bug that affects every PKCS#11 module: it stops at the first public key that it cannot parse.
            if (hasEdwardsKey) {
                note("The token has an Ed25519 key. OpenSSL's PKCS#11 engine (libp11) cannot find any key on such a"
                        + " token. Keep Ed25519 keys on a separate token (docs/integrate/pkcs11.md).");
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "find",
            description = {
                "Search all tokens for a key. Needs no PIN.",
                "",
                "Example:",
                "  craton-admin key find --search billing"
            })
    static final class Find extends AdminCommand {
        @Option(
                names = "--search",
                required = true,
                paramLabel = "TEXT",
                description = "Part of the label, or a whole ID.")
        private String search = "";

        @Override
        public Integer call() throws CliException {
            Response<InventoryApi.KeyMatches> found =
                    client().call(InventoryApi.FIND, new InventoryApi.FindRequest(search));
            show(found, KeyText::matches);
            found.value().gaps().forEach(this::note);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "show",
            description = {
                "Show a key's details, who may use it and who has used it.",
                "",
                "Example:",
                "  craton-admin key show --token payments signing"
            })
    static final class Show extends SelectedKeyCommand.OrPublic {
        @Option(names = "--attributes", description = "Show its PKCS#11 attributes instead, except sensitive values.")
        private boolean asAttributes;

        @Option(names = "--certificates", description = "Print its certificates as PEM instead, without their issuers.")
        private boolean asCertificates;

        @Override
        void check() throws CliException {
            if (asAttributes && asCertificates) {
                throw new CliException(ExitCode.USAGE, "specify either --attributes or --certificates");
            }
        }

        @Override
        int run(SelectedKey key) throws CliException {
            if (!asCertificates) {
                return show(key.found(), asAttributes ? KeyText::attributes : KeyText::details);
            }
            List<CertificateEntry> found = key.details().certificates();
            if (found.isEmpty()) {
                throw new CliException(ExitCode.FAILED, "the " + key.words() + " has no certificate");
            }
            return show(
                    key.found(), _ -> found.stream().map(CertificateEntry::pem).collect(Collectors.joining()));
        }
    }

    @Command(
            name = "public-key",
            description = {
                "Print the public key as PEM, or for OpenSSH.",
                "",
                "Example:",
                "  craton-admin key public-key --token payments --public signing > signing.pem"
            })
    static final class PublicKey extends SelectedKeyCommand.OrPublic {
        @Option(names = "--openssh", description = "Print a line for authorized_keys.")
        private boolean forOpenSsh;

        @Override
        int run(SelectedKey key) throws CliException {
            String pem = key.details().publicKey();
            String line = key.details().openSshKey();
            if (pem == null) {
                throw new CliException(ExitCode.FAILED, "the " + key.words() + " has no public key");
            }
            if (forOpenSsh && line == null) {
                throw new CliException(ExitCode.FAILED, "OpenSSH supports only RSA, Ed25519, P-256, P-384 and P-521");
            }
            return forOpenSsh
                    ? show(
                            Response.of(Map.of("openSshKey", Objects.requireNonNull(line))),
                            _ -> line + System.lineSeparator())
                    : show(Response.of(Map.of("publicKey", pem)), _ -> pem);
        }
    }

    @Command(
            name = "busiest",
            description = {
                "Show the most used keys and the most active applications.",
                "",
                "Example:",
                "  craton-admin key busiest --days 7"
            })
    static final class Busiest extends AdminCommand {
        @Option(
                names = "--days",
                paramLabel = "N",
                description = "Days to include, up to 30 (default: ${DEFAULT-VALUE}).")
        private int days = 2;

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "Maximum length of each list (default: ${DEFAULT-VALUE}).")
        private int limit = 10;

        @Override
        public Integer call() throws CliException {
            Response<UsageView> usage = client().call(InventoryApi.BUSIEST, new InventoryApi.UsageRequest(days, limit));
            show(usage, KeyText::busiest);
            usage.value()
                    .unavailableSlots()
                    .forEach(slot -> note(
                            "The keys of " + Wording.token("", slot) + " are missing, because it did not answer."));
            return ExitCode.OK;
        }
    }
}
