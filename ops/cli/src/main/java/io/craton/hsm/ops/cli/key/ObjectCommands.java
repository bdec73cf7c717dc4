package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.Paging;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keys and other objects of a token. */
@Command(
        name = "object",
        description = "List, search, show, generate and destroy objects of a token.",
        subcommands = {
            ObjectCommands.List.class,
            ObjectCommands.Search.class,
            ObjectCommands.Show.class,
            ObjectCommands.Generate.class,
            ObjectCommands.Destroy.class
        })
public final class ObjectCommands {
    private ObjectCommands() {}

    private static String table(JsonNode found) {
        TextTable table = new TextTable("OBJECT", "CLASS", "LABEL", "ID", "TYPE", "BITS", "USAGE");
        for (JsonNode object : found.path("objects")) {
            table.row(
                    object.path("object").asText(),
                    object.path("objectClass").asText(),
                    object.path("label").asText(),
                    object.path("id").asText(),
                    object.path("keyType").asText(),
                    object.path("keyBits").asText(),
                    ClusterText.joined(object.path("uses")));
        }
        return table.toString();
    }

    /**
     * Detects a libp11 bug that affects every PKCS#11 module: it stops at the first public key that it cannot parse.
     */
    static boolean hidesKeysFromEngine(JsonNode found) {
        return StreamSupport.stream(found.path("objects").spliterator(), false)
                .anyMatch(object -> object.path("keyType").asText().equals("ec-edwards"));
    }

    private static int show(AdminCommand command, Paging paging, JsonNode found) {
        command.print(found, () -> table(found));
        paging.noteIfTruncated(command, found);
        if (hidesKeysFromEngine(found)) {
            command.note(
                    "The token has an Ed25519 key. OpenSSL's PKCS#11 engine (libp11) cannot find any key on such a token."
                            + " Keep Ed25519 keys on a separate token (docs/operate/clients.md).");
        }
        return ExitCode.OK;
    }

    @Command(name = "list", description = "List the objects of a token.")
    static final class List extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Mixin
        private Paging paging = new Paging();

        @Override
        public Integer call() throws CliException {
            return login.within(
                    client(),
                    (client, session) -> show(
                            this,
                            paging,
                            paging.all(client, AdminOperation.OBJECT_LIST.pathWith(session), "", "objects")));
        }
    }

    @Command(name = "search", description = "List the objects that match all given filters.")
    static final class Search extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Mixin
        private Paging paging = new Paging();

        @Option(names = "--label", paramLabel = "TEXT", description = "Exact label.")
        private @Nullable String label;

        @Option(names = "--label-part", paramLabel = "TEXT", description = "Part of the label (case-insensitive).")
        private @Nullable String labelPart;

        @Option(names = "--id", paramLabel = "HEX", description = "Object ID (CKA_ID).")
        private @Nullable String id;

        @Option(names = "--class", paramLabel = "CLASS", description = "Object class, for example private-key.")
        private @Nullable String objectClass;

        @Option(names = "--type", paramLabel = "TYPE", description = "Key type, for example rsa or ec.")
        private @Nullable String keyType;

        @Override
        public Integer call() throws CliException {
            StringJoiner query = new StringJoiner("&");
            add(query, "label", label);
            add(query, "labelPart", labelPart);
            add(query, "id", id);
            add(query, "objectClass", objectClass);
            add(query, "keyType", keyType);
            return login.within(
                    client(),
                    (client, session) -> show(
                            this,
                            paging,
                            paging.all(
                                    client,
                                    AdminOperation.OBJECT_LIST.pathWith(session),
                                    query.toString(),
                                    "objects")));
        }

        static void add(StringJoiner query, String name, @Nullable String value) {
            if (value != null) {
                query.add(name + "=" + encoded(value));
            }
        }
    }

    @Command(name = "show", description = "Show the attributes of an object, except sensitive values.")
    static final class Show extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Parameters(paramLabel = "OBJECT", description = "Object handle, as shown by 'object list'.")
        private String object = "";

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, session) -> {
                JsonNode found = client.call(AdminOperation.OBJECT_SHOW, session, object);
                print(found, () -> attributes(found));
                return ExitCode.OK;
            });
        }

        private static String attributes(JsonNode found) {
            TextTable table = new TextTable("ATTRIBUTE", "VALUE");
            for (JsonNode attribute : found.path("attributes")) {
                table.row(
                        attribute.path("type").asText(), attribute.path("value").asText());
            }
            return table.toString();
        }
    }

    @Command(
            name = "generate",
            description = {
                "Generate a key or key pair (private, sensitive, by default not extractable).",
                "",
                "Example: craton-admin key generate --token payments --type ec --label signing"
            })
    public static final class Generate extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Option(
                names = "--type",
                required = true,
                paramLabel = "TYPE",
                description = "Key type: rsa, ec, ed25519, hss, xmss, aes or generic-secret.")
        private String type = "";

        @Option(names = "--label", required = true, paramLabel = "TEXT", description = "Key label.")
        private String label = "";

        @Option(
                names = "--id",
                paramLabel = "HEX",
                description = "Object ID (CKA_ID; default: random for a key pair, none for a secret key).")
        private @Nullable String id;

        @Option(
                names = "--bits",
                paramLabel = "N",
                description = "Key size in bits (default: 3072 for RSA, 256 for secret keys).")
        private @Nullable Integer bits;

        @Option(
                names = "--curve",
                paramLabel = "CURVE",
                description = "Curve of an EC key, for example p-384 or brainpoolP256r1 (default: p-256).")
        private @Nullable String curve;

        @Option(
                names = "--parameters",
                paramLabel = "SET",
                description = "Parameters of an HSS key (default: H10/W4+H10/W4), or of an XMSS or XMSS^MT key"
                        + " (default: XMSS-SHA2_10_256). They fix how often the key can sign.")
        private @Nullable String parameters;

        @Option(names = "--usage", paramLabel = "LIST", description = KeyCommands.USAGE_HELP)
        private @Nullable String usage;

        @Option(names = "--extractable", description = "Allow the key to be wrapped and transferred to other tokens.")
        private boolean extractable;

        @Override
        public Integer call() throws CliException {
            return login.within(client(), this::generate);
        }

        private int generate(AdminClient client, String session) throws CliException {
            progress("Generating...");
            String keyId = id == null ? defaultId(type) : id;
            try (RequestBody body = new RequestBody().put("type", type).put("label", label)) {
                if (keyId != null) {
                    body.put("id", keyId);
                }
                if (bits != null) {
                    body.put("bits", bits);
                }
                if (curve != null) {
                    body.put("curve", curve);
                }
                if (parameters != null) {
                    body.put("parameters", parameters);
                }
                if (usage != null) {
                    body.put("usage", usage);
                }
                if (extractable) {
                    body.put("extractable", true);
                }
                JsonNode made = client.send(AdminOperation.KEY_GENERATE, body, session);
                return done(made, created(made, keyId));
            } catch (CliException e) {
                if (e.exitCode() == ExitCode.APPROVAL_PENDING && id == null && keyId != null) {
                    // An approval is valid only for an identical request.
                    throw new CliException(
                            e.exitCode(), e.getMessage() + " When you repeat the command, add --id " + keyId + ".");
                }
                throw e;
            }
        }

        /** Programs match the two keys of a pair by their ID. It has to be unique, but is not secret. */
        public static @Nullable String defaultId(String type) {
            return Set.of("rsa", "ec", "ed25519", "hss", "xmss").contains(type)
                    ? UUID.randomUUID().toString().replace("-", "")
                    : null;
        }

        public static String created(JsonNode made, @Nullable String keyId) {
            String key = "key (object " + made.path("key").asText() + ")";
            return (made.has("publicKey")
                            ? "Created private " + key + " and public key (object "
                                    + made.path("publicKey").asText() + ")"
                            : "Created secret " + key)
                    + (keyId == null ? "." : " with ID " + keyId + ".");
        }
    }

    @Command(
            name = "destroy",
            description = "Destroy an object permanently. When the command returns, no node can use the object.")
    static final class Destroy extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Parameters(paramLabel = "OBJECT", description = "Object handle, as shown by 'object list'.")
        private String object = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, session) -> {
                confirmation.require(() -> consequence(client.call(AdminOperation.OBJECT_SHOW, session, object)));
                return done(
                        client.call(AdminOperation.OBJECT_DESTROY, session, object),
                        "Object " + object + " destroyed.");
            });
        }

        static String consequence(JsonNode object) {
            String label = object.path("label").asText();
            return "This permanently destroys the "
                    + object.path("objectClass").asText("object").replace('-', ' ')
                    + (label.isEmpty() ? "" : " \"" + label + "\"") + " (object "
                    + object.path("object").asText() + ").";
        }
    }
}
