package io.craton.hsm.ops.route.backup;

import static io.craton.hsm.core.Wording.count;
import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.actors.seal.NewPinSealer;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.backup.FilePart;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.api.token.TokenBackupApi.TokenRestoreRequest;
import io.craton.hsm.ops.api.token.TokenBackupApi.TokenRestored;
import io.craton.hsm.ops.api.token.TokenBackupApi.UploadRequest;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.RunningBackups;
import io.craton.hsm.ops.backup.TokenBackupFiles;
import io.craton.hsm.ops.backup.TokenBackupKey;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.backup.TokenManifest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.token.RecoveryResource;
import io.craton.hsm.ops.route.token.SlotReader;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenLabels;
import io.craton.hsm.ops.route.token.TokenResource;
import io.craton.hsm.ops.route.token.TokenWording;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Receives the backup of a token, and restores it into an empty slot. */
public final class TokenRestoreResource {

    /** A backup that has been opened and verified. */
    private record Opened(
            TokenBackups service,
            Path file,
            TokenBackupKey key,
            TokenManifest manifest,
            Consumer<RunningBackups.Progress> progress) {}

    private final NodeAccess node;
    private final TokenBackupFiles files;
    private final SlotReader slots;
    private final int minPinBytes;

    /** @param minPinBytes this node's minimum length for all tokens */
    public TokenRestoreResource(NodeAccess node, TokenBackupFiles files, int minPinBytes) {
        this.minPinBytes = minPinBytes;
        this.node = node;
        this.files = files;
        this.slots = new SlotReader(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(TokenBackupApi.UPLOAD, this::upload),
                Route.of(TokenBackupApi.RESTORE, call -> open(emptySlot(call), call))
                        .describedBy(call -> emptySlot(call).summary(slot -> describe(slot, call.request()))));
    }

    private Empty upload(ApiCall<UploadRequest> call) {
        long offset = new FilePart.From(call.request().offset()).checked();
        node.requireServing();
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            call.request()
                    .data()
                    .forEach(text ->
                            bytes.writeBytes(Base64.getDecoder().decode(Objects.requireNonNullElse(text, "?"))));
            files.write(call.caller().id().toString(), call.parameter("digest"), offset, bytes.toByteArray());
            return new Empty();
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("The field 'data' must be a list of base64 texts.");
        } catch (BackupException e) {
            throw BackupResource.refused(e);
        }
    }

    private static boolean isDryRun(TokenRestoreRequest request) {
        return Boolean.TRUE.equals(request.dryRun());
    }

    private static String describe(TokenWording slot, TokenRestoreRequest request) {
        return (isDryRun(request) ? "Check, without restoring it, " : "Restore ")
                + "the token backup with the SHA-256 " + quote(request.digest()) + " in slot " + slot.slot()
                + ", with new PINs"
                + TokenWording.clause("existing grants give access to", TokenResource.permitted(slot));
    }

    private TokenWording emptySlot(ApiCall<TokenRestoreRequest> call) {
        if ((call.request().passphrase() == null) == (call.request().shares() == null)) {
            throw Refusal.malformed("Specify either a passphrase or shares.");
        }
        node.requireServing();
        TokenWording slot = TokenWording.of(node, call);
        if (slot.token().initialized()) {
            throw Refusal.conflict("Slot " + slot.slot() + " is not empty.");
        }
        new SlotReader(node).requireNoDeleted(slot.id(), call);
        return slot;
    }

    private TokenRestored open(TokenWording slot, ApiCall<TokenRestoreRequest> call) {
        return files.running().run(slot.id(), progress -> open(slot, call, progress));
    }

    private TokenRestored open(
            TokenWording slot, ApiCall<TokenRestoreRequest> call, Consumer<RunningBackups.Progress> progress) {
        TokenRestoreRequest request = call.request();
        Pin given = Objects.requireNonNull(request.shares() == null ? request.passphrase() : request.shares());
        TokenBackups service = TokenBackupResource.service(node);
        try (TokenBackupFiles.Taken file = files.take(call.caller().id().toString(), request.digest());
                Secret secret = given.into(service.crypto().secrets());
                TokenBackupKey key =
                        TokenBackupKey.of(service.crypto(), file.path(), secret, request.shares() != null)) {
            Opened opened = new Opened(service, file.path(), key, service.verify(file.path(), key, progress), progress);
            return restore(opened, slot, label(slot, opened.manifest(), call), call);
        } catch (BackupException e) {
            throw BackupResource.refused(e);
        }
    }

    /** A second copy of a token in one cluster would escape the states and limits that its keys got since the backup. A dry run passes, so that you can check a backup before you delete its token. */
    private String label(TokenWording slot, TokenManifest manifest, ApiCall<TokenRestoreRequest> call) {
        String label = Objects.requireNonNullElse(call.request().label(), manifest.label());
        List<SlotView> all = slots.all(call.withDeadline(TokenBackupResource.deadline()));
        for (SlotView other : all) {
            if (other.token() != null && manifest.serial().equals(other.token().serial())) {
                if (isDryRun(call.request())) {
                    return label;
                }
                throw Refusal.conflict("This token still exists in slot " + other.slot()
                        + ". Delete it first, or restore the backup in another cluster.");
            }
        }
        TokenLabels.checkAll(label, slot.slot(), all);
        return label;
    }

    private TokenRestored restore(Opened backup, TokenWording slot, String label, ApiCall<TokenRestoreRequest> call) {
        TokenManifest manifest = backup.manifest();
        int minimum = Math.max(manifest.minPinLength(), minPinBytes);
        HsmService hsm = node.serving().hsm();
        try (Secret soPin = call.request().soPin().into(hsm.secrets());
                Secret userPin = call.request().userPin().into(hsm.secrets())) {
            if (!NewPinSealer.check(soPin, minimum)
                    .flatMap(_ -> NewPinSealer.check(userPin, minimum))
                    .isDone()) {
                throw SlotResource.wrongLength(minimum);
            }
            if (isDryRun(call.request())) {
                return result("Would restore", slot, label, manifest);
            }
            RequestId by = new OperatorApplication(hsm, call.caller().id()).request();
            TokenBackups.Target target = new TokenBackups.Target(slot.id(), by, label, soPin, userPin);
            RecoveryResource.require(
                    backup.service().restore(backup.file(), backup.key(), manifest, target, backup.progress()));
            return result("Restored", slot, label, manifest);
        } catch (BackupException e) {
            throw BackupResource.refused(e);
        }
    }

    private static TokenRestored result(String verb, TokenWording slot, String label, TokenManifest it) {
        return new TokenRestored(
                slot.slot(),
                label,
                it.serial(),
                it.objects(),
                it.cluster(),
                Instant.parse(it.created()),
                verb + " token " + quote(label) + " with " + count(it.objects(), "object") + " in slot " + slot.slot()
                        + ", as it was in " + it.cluster() + " at "
                        + it.created()
                        + TokenWording.clause("existing grants give access to", TokenResource.permitted(slot))
                        + ". Its policy is " + it.policy().words()
                        + ". Keys with usage limits are blocked until you set their counts.");
    }
}
