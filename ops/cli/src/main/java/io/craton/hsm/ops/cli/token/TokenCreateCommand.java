package io.craton.hsm.ops.cli.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a token in an empty slot, or in place of another. */
@Command(
        name = "create",
        description = {
            "Create a token with both PINs, in an empty slot or in place of another token.",
            "",
            "Examples:",
            "  craton-admin token create --label payments --unattended",
            "  craton-admin token create --label payments --replace"
        })
final class TokenCreateCommand extends AdminCommand {
    @Option(names = "--label", required = true, paramLabel = "TEXT", description = "Unique label, at most 32 bytes.")
    private String label = "";

    @Option(
            names = "--slot",
            paramLabel = "N",
            description = "The slot (default: the first empty one; with --replace, that of the token with this label).")
    private @Nullable Integer slot;

    @Option(
            names = "--replace",
            description =
                    "Destroy the token in the slot with all its objects. Requires its SO PIN, which the new token keeps.")
    private boolean replace;

    @Option(
            names = "--token",
            paramLabel = "LABEL",
            description = "With --replace: the token to replace, if it has another label.")
    private @Nullable String former;

    @Option(names = "--unattended", description = "Also make the token unattended; see 'token unattended'.")
    private boolean unattended;

    @Option(names = "--min-pin-length", paramLabel = "BYTES", description = "Minimum length of its PINs, 6 to 64.")
    private @Nullable Integer minPinLength;

    @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the SO PIN" + SecretSource.HELP)
    private @Nullable String soPinFile;

    @Option(names = "--user-pin-file", paramLabel = "FILE", description = "Read the new user PIN" + SecretSource.HELP)
    private @Nullable String userPinFile;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    public Integer call() throws CliException {
        if (former != null && (!replace || slot != null)) {
            throw new CliException(ExitCode.USAGE, "--token needs --replace, and cannot be combined with --slot");
        }
        AdminClient client = client();
        OptionalInt replaced = replace ? confirmedSlot(client) : OptionalInt.empty();
        char[] soPin = replaced.isPresent()
                ? SecretSource.read(soPinFile, "SO PIN", "--so-pin-file")
                : SecretSource.readNew(soPinFile, "New SO PIN", "--so-pin-file");
        char[] userPin = {};
        try {
            userPin = SecretSource.readNew(userPinFile, "New user PIN", "--user-pin-file");
            progress("Creating the token...");
            JsonNode created = replaced.isPresent()
                    ? replace(client, replaced.getAsInt(), soPin, userPin)
                    : create(client, soPin, userPin);
            String words = created.path("words").asText();
            if (unattended) {
                try (RequestBody body =
                        new RequestBody().put("unattended", true).secret("userPin", userPin)) {
                    words += " "
                            + finish(
                                            client,
                                            AdminOperation.TOKEN_SET_UNATTENDED,
                                            body,
                                            created.path("slot").asInt(),
                                            "token unattended on")
                                    .path("words")
                                    .asText();
                }
            }
            return done(created, words);
        } finally {
            Arrays.fill(soPin, '\0');
            Arrays.fill(userPin, '\0');
        }
    }

    /** The slot of the token to replace; empty if the given slot has none. */
    private OptionalInt confirmedSlot(AdminClient client) throws CliException {
        if (minPinLength != null) {
            throw new CliException(
                    ExitCode.USAGE, "--replace keeps the minimum PIN length; change it with 'pin policy'");
        }
        int chosen = slot != null
                ? slot
                : TokenOption.slotOf(client.call(AdminOperation.TOKEN_LIST), former != null ? former : label);
        JsonNode found = client.call(AdminOperation.TOKEN_SHOW, chosen);
        if (!found.at("/token/initialized").asBoolean()) {
            return OptionalInt.empty();
        }
        confirmation.require(
                () -> TokenText.holds(found) + " This destroys all its objects and replaces its user PIN.");
        return OptionalInt.of(chosen);
    }

    private JsonNode create(AdminClient client, char[] soPin, char[] userPin) throws CliException {
        try (RequestBody body = new RequestBody().put("label", label)) {
            if (slot != null) {
                body.put("slot", slot);
            }
            if (minPinLength != null) {
                body.put("minPinLength", minPinLength);
            }
            return client.send(
                    AdminOperation.TOKEN_CREATE, body.secret("soPin", soPin).secret("userPin", userPin));
        }
    }

    /** Returns the same fields as {@link #create}. */
    private JsonNode replace(AdminClient client, int replaced, char[] soPin, char[] userPin) throws CliException {
        try (RequestBody body = new RequestBody().put("label", label).secret("soPin", soPin)) {
            var _ = client.send(AdminOperation.TOKEN_INIT, body, replaced);
        }
        try (RequestBody body = new RequestBody().secret("soPin", soPin).secret("newPin", userPin)) {
            var _ = finish(client, AdminOperation.PIN_RESET, body, replaced, "pin reset");
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("slot", replaced)
                .put("label", label)
                .put(
                        "words",
                        "Token \"" + PlainText.of(label) + "\" has replaced the token in slot " + replaced
                                + ". The grants stay.");
    }

    /** A step after the token exists. It can need an approval of its own, and this command must then not be repeated. */
    private JsonNode finish(AdminClient client, AdminOperation operation, RequestBody body, int created, String command)
            throws CliException {
        try {
            return client.send(operation, body, created);
        } catch (CliException e) {
            note("Token " + Wording.quote(label) + " exists. Do not repeat this command; finish with 'craton-admin "
                    + command + " --slot " + created + "'.");
            throw e;
        }
    }
}
