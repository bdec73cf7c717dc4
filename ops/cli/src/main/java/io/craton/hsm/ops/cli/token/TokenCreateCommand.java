package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.CreateRequest;
import io.craton.hsm.ops.api.token.TokenApi.InitRequest;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.api.token.TokenApi.UserPinRequest;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a token in an empty slot, or in place of another. */
@Command(
        name = "create",
        description = {
            "Create a token, with a user PIN and a security officer (SO) PIN.",
            "By default, the token is unattended: operators need no PIN to manage its keys, and every"
                    + " interface can use them.",
            "",
            "Examples:",
            "  craton-admin token create --label payments",
            "  craton-admin token create --label root-ca --attended"
        })
final class TokenCreateCommand extends AdminCommand {
    @Option(names = "--label", required = true, paramLabel = "LABEL", description = "Unique label, at most 32 bytes.")
    private String label = "";

    @Option(
            names = "--slot",
            paramLabel = "N",
            description = "The slot (default: the first empty one, or that of the replaced token).")
    private @Nullable Integer slot;

    @Option(
            names = "--replace",
            description = "Destroy the existing token and all its keys first. Needs its SO PIN, which stays the same.")
    private boolean replace;

    @Option(
            names = "--token",
            paramLabel = "LABEL",
            description = "With --replace: the token to replace, if it has another label.")
    private @Nullable String former;

    @Option(
            names = "--attended",
            description = "Require the PIN to unlock its keys. Only PKCS#11 applications can then use them.")
    private boolean attended;

    @Option(
            names = "--device",
            paramLabel = "NAME",
            description = "Keep its keys in this hardware device. You cannot change this later.")
    private @Nullable String device;

    @Option(names = "--min-pin-length", paramLabel = "BYTES", description = "Minimum length of its PINs, 6 to 64.")
    private @Nullable Integer minPinLength;

    @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the SO PIN" + SecretSource.HELP)
    private @Nullable String soPinFile;

    @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the new user PIN" + SecretSource.HELP)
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
        try (Pin soPin = new Pin(
                        replaced.isPresent()
                                ? SecretSource.read(soPinFile, "SO PIN", "--so-pin-file")
                                : SecretSource.readNew(soPinFile, "New SO PIN", "--so-pin-file"));
                Pin userPin = new Pin(SecretSource.readNew(userPinFile, "New user PIN", "--pin-file"))) {
            progress("Creating the token...");
            Response<TokenChanged> created = replaced.isPresent()
                    ? replace(client, replaced.getAsInt(), soPin, userPin)
                    : client.call(
                            TokenApi.CREATE,
                            new CreateRequest(label, soPin, userPin, slot, minPinLength, device, !attended));
            String words = created.value().words();
            if (replaced.isPresent() && !attended) {
                var request = new UnattendedApi.ModeRequest(true, userPin);
                int at = created.value().slot();
                words += " "
                        + finish(client, UnattendedApi.SET_MODE, request, at, "token unattended on")
                                .words();
            }
            return done(created.document(), words);
        }
    }

    /** The slot of the token to replace; empty if the given slot has none. */
    private OptionalInt confirmedSlot(AdminClient client) throws CliException {
        if (minPinLength != null) {
            throw new CliException(
                    ExitCode.USAGE, "--replace keeps the minimum PIN length; change it with 'token policy'");
        }
        if (device != null) {
            throw new CliException(
                    ExitCode.USAGE, "--replace keeps the place of the keys; to change it, delete the token first");
        }
        int chosen = slot != null
                ? slot
                : TokenOption.find(client, former != null ? former : label).slot();
        SlotView found = client.call(TokenApi.SHOW, new Empty(), chosen).value();
        if (!found.hasToken()) {
            return OptionalInt.empty();
        }
        confirmation.require(() -> TokenText.holds(found) + " This destroys all its objects and replaces its user PIN."
                + TokenText.lossInDevice(found));
        return OptionalInt.of(chosen);
    }

    private Response<TokenChanged> replace(AdminClient client, int replaced, Pin soPin, Pin userPin)
            throws CliException {
        client.call(TokenApi.INIT, new InitRequest(label, soPin), replaced);
        finish(client, TokenApi.RESET_PIN, new UserPinRequest(soPin, userPin), replaced, "pin reset");
        return Response.of(new TokenChanged(
                replaced,
                label,
                "Token \"" + PlainText.of(label) + "\" has replaced the token in slot " + replaced
                        + ". The grants stay."));
    }

    /** A step after the token exists. It can need an approval of its own, and this command must then not be repeated. */
    private <Q extends Record, R extends Record> R finish(
            AdminClient client, Endpoint<Q, R> endpoint, Q request, int created, String command) throws CliException {
        try {
            return client.call(endpoint, request, created).value();
        } catch (CliException e) {
            note("Token " + Wording.quote(label) + " exists. Do not repeat this command; finish with 'craton-admin "
                    + command + " --token " + Wording.shellWord(label) + "'.");
            throw e;
        }
    }
}
