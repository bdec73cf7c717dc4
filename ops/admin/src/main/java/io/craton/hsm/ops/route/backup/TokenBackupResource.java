package io.craton.hsm.ops.route.backup;

import static io.craton.hsm.core.Wording.count;
import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.backup.FilePart;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.api.token.TokenBackupApi.TokenBackup;
import io.craton.hsm.ops.api.token.TokenBackupApi.TokenBackupRequest;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.backup.RunningBackups;
import io.craton.hsm.ops.backup.TokenBackupFiles;
import io.craton.hsm.ops.backup.TokenBackupKey;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.backup.TokenManifest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.token.RecoveryResource;
import io.craton.hsm.ops.route.token.TokenWording;
import java.nio.CharBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Creates the backup of one token. Anyone who can open it has all keys of the token, including those that are not
 * extractable. It therefore needs the consent of the node's configuration, both PINs, and an approval ({@link
 * SeparationOfDuties}).
 */
public final class TokenBackupResource {

    /** Anyone who has the file can try passphrases without limit, so a PIN of the usual length is not enough. */
    private static final int MIN_PASSPHRASE = 16;

    private static final int MIN_DIFFERENT = 8;
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

    private final NodeAccess node;
    private final TokenBackupFiles files;
    private final boolean isAllowed;

    public TokenBackupResource(NodeAccess node, TokenBackupFiles files, boolean isAllowed) {
        this.node = node;
        this.files = files;
        this.isAllowed = isAllowed;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(TokenBackupApi.BACKUP, call -> create(token(call), call))
                        .creating()
                        .describedBy(call -> token(call).summary(token -> describe(token, call.request()))),
                Route.of(TokenBackupApi.DOWNLOAD, this::download).keptToOwnTokens(),
                Route.of(TokenBackupApi.PROGRESS, this::progress));
    }

    static TokenBackups service(NodeAccess node) {
        return node.serving().tokenBackups();
    }

    private static String describe(TokenWording token, TokenBackupRequest request) {
        return "Export all keys of " + token.name() + ", including those that are not extractable, to a backup that "
                + (request.passphrase() == null
                        ? request.threshold() + " of " + request.shares()
                                + " shares open; the requester gets all shares"
                        : "the requester's passphrase opens");
    }

    private TokenWording token(ApiCall<TokenBackupRequest> call) {
        if (!isAllowed) {
            throw Refusal.conflict(
                    "Token backups export keys that are not extractable, and are disabled on this node. To allow"
                            + " them, set backup.token-backups = true in its configuration.");
        }
        checkProtection(call.request());
        node.requireServing();
        TokenWording token = TokenWording.of(node, call);
        if (!token.token().initialized()) {
            throw Refusal.conflict("Slot " + token.slot() + " has no token.");
        }
        if (token.token().device() != null) {
            throw Refusal.conflict(
                    "The keys of this token stay in its device. Back up the device with its vendor's tools, and the"
                            + " token with 'craton-admin backup create'.");
        }
        return token;
    }

    private static void checkProtection(TokenBackupRequest request) {
        Integer threshold = request.threshold();
        Integer shares = request.shares();
        Pin passphrase = request.passphrase();
        if (passphrase != null && threshold == null && shares == null) {
            if (isWeak(passphrase, request)) {
                throw Refusal.malformed(
                        "The passphrase must have at least " + MIN_PASSPHRASE + " characters, " + MIN_DIFFERENT
                                + " of them different, and must not be a PIN of the token: it can be guessed offline.");
            }
            return;
        }
        if (passphrase != null || threshold == null || shares == null) {
            throw Refusal.malformed("Specify either a passphrase, or a threshold and a number of shares.");
        }
        try {
            ShareSet.requireSizes(threshold, shares);
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("Invalid shares: " + e.getMessage() + ".");
        }
    }

    /** Applications know the user PIN, and must not be able to open the backup with it. */
    private static boolean isWeak(Pin passphrase, TokenBackupRequest request) {
        List<char[]> all = Stream.of(passphrase, request.soPin(), request.userPin())
                .map(Pin::copy)
                .toList();
        try {
            char[] own = all.getFirst();
            return own.length < MIN_PASSPHRASE
                    || CharBuffer.wrap(own).chars().distinct().count() < MIN_DIFFERENT
                    || all.stream().skip(1).anyMatch(pin -> Arrays.equals(pin, own));
        } finally {
            all.forEach(copy -> Arrays.fill(copy, '\0'));
        }
    }

    private TokenBackup create(TokenWording token, ApiCall<TokenBackupRequest> call) {
        TokenBackups backups = service(node);
        HsmService hsm = node.serving().hsm();
        try (TokenBackups.Source source = open(backups, hsm, token.id(), call)) {
            if (!source.state().identity().orElseThrow().serial().equals(token.serial())) {
                throw RecoveryResource.refused(Fault.ACTION_PROHIBITED);
            }
            return files.running().run(token.id(), progress -> write(backups, source, hsm, call, progress));
        }
    }

    private TokenBackups.Source open(
            TokenBackups backups, HsmService hsm, SlotId slot, ApiCall<TokenBackupRequest> call) {
        OperatorApplication operator =
                new OperatorApplication(hsm, call.caller().id());
        try {
            logIn(hsm, operator, slot, call);
            return Refusal.valueOf(backups.read(slot, operator.application(), deadline()));
        } finally {
            operator.leave(node, slot, deadline());
        }
    }

    /** Each step has its own time, because it may follow slow PIN checks or the reading of a large file. */
    static long deadline() {
        return System.nanoTime() + STEP_TIMEOUT.toNanos();
    }

    /** Wrong PINs are counted, and lock the PIN, as in any other login. */
    private static void logIn(
            HsmService hsm, OperatorApplication operator, SlotId slot, ApiCall<TokenBackupRequest> call) {
        TokenBackupRequest pins = call.request();
        SessionHandle session = Refusal.valueOf(
                hsm.ask(operator.next(call.principal(), deadline()), new HsmRequest.OpenSession(slot, true)));
        checkLogin(
                "SO PIN",
                hsm.ask(
                                operator.next(call.principal(), deadline()),
                                new HsmRequest.Login(
                                        session,
                                        Role.SECURITY_OFFICER,
                                        pins.soPin().into(hsm.secrets())))
                        .flatMap(_ ->
                                hsm.ask(operator.next(call.principal(), deadline()), new HsmRequest.Logout(session))));
        checkLogin(
                "user PIN",
                hsm.ask(
                        operator.next(call.principal(), deadline()),
                        new HsmRequest.Login(session, Role.USER, pins.userPin().into(hsm.secrets()))));
    }

    private static void checkLogin(String pin, Outcome<Outcome.Unit> login) {
        if (login instanceof Outcome.Refused<Outcome.Unit> refused) {
            throw Refusal.of(
                    refused.fault(), "The login with the " + pin + " failed. " + FaultText.of(Refusal.of(refused)));
        }
    }

    private TokenBackup write(
            TokenBackups backups,
            TokenBackups.Source source,
            HsmService hsm,
            ApiCall<TokenBackupRequest> call,
            Consumer<RunningBackups.Progress> progress) {
        AtomicReference<TokenManifest> written = new AtomicReference<>();
        try (TokenBackupKey key = key(backups, hsm, call.request())) {
            String digest = files.create(
                    call.caller().id().toString(),
                    out -> written.set(backups.write(source, key, out, progress)),
                    file -> backups.verify(file, key, progress));
            TokenManifest it = Objects.requireNonNull(written.get());
            return new TokenBackup(
                    digest,
                    it.label(),
                    it.serial(),
                    it.objects(),
                    it.omitted(),
                    key.shares(),
                    "The backup of token " + quote(it.label()) + " has " + count(it.objects(), "object") + "."
                            + (it.omitted() == 0
                                    ? ""
                                    : " It omits " + count(it.omitted(), "stateful private key") + "."));
        } catch (BackupException e) {
            throw BackupResource.refused(e);
        }
    }

    private static TokenBackupKey key(TokenBackups backups, HsmService hsm, TokenBackupRequest request) {
        Pin passphrase = request.passphrase();
        if (passphrase == null) {
            return TokenBackupKey.withShares(
                    backups.crypto(),
                    Objects.requireNonNull(request.threshold()),
                    Objects.requireNonNull(request.shares()));
        }
        try (Secret secret = passphrase.into(hsm.secrets())) {
            return TokenBackupKey.withPassphrase(backups.crypto(), secret);
        }
    }

    private FilePart download(ApiCall<FilePart.From> call) {
        long offset = call.request().checked();
        try {
            return FilePart.of(
                    files.read(call.caller().id().toString(), call.parameter("digest"), offset),
                    BackupStore.MAX_READ_BYTES);
        } catch (BackupException e) {
            throw BackupResource.refused(e);
        }
    }

    private TokenBackupApi.BackupProgress progress(ApiCall<Empty> call) {
        return Parameters.slot(call.parameter("slot"))
                .flatMap(files.running()::of)
                .map(it -> new TokenBackupApi.BackupProgress(
                        it.step().name().toLowerCase(Locale.ROOT), it.done(), it.objects()))
                .orElseThrow(() ->
                        new Refusal(ProblemKind.NOT_FOUND, "This node is not backing up or restoring this slot."));
    }
}
