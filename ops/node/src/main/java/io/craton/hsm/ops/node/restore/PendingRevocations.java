package io.craton.hsm.ops.node.restore;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.CertificateRevocation;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Denies the open requests for approval, and repeats the revocations that {@code restore} has found, before the node
 * serves anyone. They wait in the file {@code revocations} of the Raft directory: the time of the backup, and then lines
 * of audit logs. Each step is idempotent, and the file is deleted after the last one.
 */
public record PendingRevocations(
        AdminService admin,
        HsmService hsm,
        ApplicationService applications,
        OperatorSettingsService operators,
        OperatorAdministration signIns,
        ApprovalService approvals,
        OperatorTrail trail) {
    private static final Logger LOG = LoggerFactory.getLogger(PendingRevocations.class);
    private static final String FILE = "revocations";
    private static final OperatorId AUTHOR = new OperatorId("node", "restore");

    private static final ApplicationId NO_PROCESS = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));

    /** For one revocation. The first one also waits for the elections. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(200);

    static void save(Path raftDirectory, Instant backup, List<String> records) throws IOException {
        PrivateFile.replace(
                raftDirectory.resolve(FILE),
                (backup + "\n" + String.join("\n", records)).getBytes(StandardCharsets.UTF_8));
    }

    public static boolean existIn(Path raftDirectory) {
        return Files.exists(raftDirectory.resolve(FILE));
    }

    /** Gets the records of changes in their order. */
    interface Interpreter {
        List<Revocation> madeBy(AuditRecord record) throws UnavailableException;
    }

    /** The revocations that were not lifted again, in their order, each with the time of its record. */
    static Map<Revocation, Instant> load(Path raftDirectory, Interpreter interpreter)
            throws IOException, UnavailableException {
        List<String> lines = Files.readAllLines(raftDirectory.resolve(FILE));
        Instant backup = Instant.parse(lines.getFirst());
        List<AuditRecord> changes = lines.stream()
                .skip(1)
                .map(line -> AuditRecord.parse(line.getBytes(StandardCharsets.UTF_8))
                        .orElseThrow(() -> new IllegalArgumentException("a line is not an audit record")))
                .sorted(Comparator.comparing(AuditRecord::time))
                .flatMap(record -> record.parts().stream().filter(LaterChanges::isChange))
                .toList();
        Map<Revocation, Instant> pending = new LinkedHashMap<>();
        for (AuditRecord record : changes) {
            for (Revocation revocation : interpreter.madeBy(record)) {
                if (record.succeeded() && revocation instanceof Revocation.OfConstraint it) {
                    pending.keySet().removeIf(it::setsSameAs);
                }
                pending.put(revocation, record.time());
            }
            // A repetition reports a change that may be older than the revocation.
            if (record.succeeded()
                    && record.parts().stream().noneMatch(it -> it.details().has("retry"))) {
                Revocation.liftedBy(record, record.time().isBefore(backup)).forEach(pending::remove);
            }
        }
        return pending;
    }

    private static List<Revocation> madeBy(AuditRecord record, RestoredKeys keys) throws UnavailableException {
        keys.follow(record);
        Optional<UnansweredChange> unanswered = UnansweredChange.of(record);
        KeySelector selector = unanswered.flatMap(UnansweredChange::selector).orElse(null);
        Optional<Key> key = selector == null
                ? Optional.empty()
                : patiently(deadline -> keys.find(record.slot(), selector, deadline));
        return key.flatMap(found -> unanswered.map(it -> it.revocations(found)))
                .orElseGet(() -> Revocation.madeBy(record));
    }

    /**
     * Blocks until all are in force. Does nothing without the file.
     *
     * @throws IOException with one line for the operator; the node must not serve
     */
    public void repeatAll(Path raftDirectory) throws IOException {
        if (!existIn(raftDirectory)) {
            return;
        }
        Path file = raftDirectory.resolve(FILE);
        try {
            RestoredKeys keys = new RestoredKeys(hsm);
            Map<Revocation, Instant> pending = load(raftDirectory, record -> madeBy(record, keys));
            repeatPatiently(new Revocation.OfApprovals(), Instant.EPOCH);
            for (Map.Entry<Revocation, Instant> each : pending.entrySet()) {
                repeatPatiently(each.getKey(), each.getValue());
            }
            if (!trail.writeAsNode(
                    AuditAction.of("RepeatRevocations", AuditAction.detail("count", pending.size())),
                    AuditEntry.SUCCESS)) {
                throw new IOException("the audit log cannot be written");
            }
            Files.delete(file);
            LOG.info("repeated {} revocations from the audit logs of the old cluster", pending.size());
        } catch (IOException | UnavailableException | RuntimeException e) {
            throw new IOException(
                    "cannot repeat the revocations made after the backup: " + e.getMessage()
                            + "; start the node again, or move " + file
                            + " away and make the changes that it lists yourself",
                    e);
        }
    }

    private void repeatPatiently(Revocation revocation, Instant at) throws UnavailableException {
        var _ = patiently(deadline -> {
            repeat(revocation, at.toEpochMilli(), deadline);
            return revocation;
        });
    }

    private interface Attempt<T> {
        T make(long deadlineNanos) throws UnavailableException;
    }

    private static <T> T patiently(Attempt<T> attempt) throws UnavailableException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return attempt.make(deadline);
            } catch (UnavailableException | OperatorStateUnavailableException e) {
                if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private void repeat(Revocation revocation, long atMillis, long deadlineNanos) throws UnavailableException {
        switch (revocation) {
            case Revocation.OfKey it -> repeat(it, atMillis, deadlineNanos);
            case Revocation.OfHold it -> disable(it, deadlineNanos);
            case Revocation.OfConstraint it ->
                change(it.slot(), it.main(), new KeyChange.RepeatEdit(it.edit()), deadlineNanos);
            case Revocation.OfAllVersions it -> suspend(it, atMillis, deadlineNanos);
            case Revocation.OfApplication(String name, boolean isDeleted) ->
                change(isDeleted ? new ApplicationCommand.Delete(name) : new ApplicationCommand.Revoke(name));
            case Revocation.OfGrant(String name, String grant) ->
                change(new ApplicationCommand.RemoveGrant(name, Grant.parse(grant)));
            case Revocation.OfCertificate(String name, String serial) ->
                revoke(new CertificateRevocation(name, serial, AUTHOR, atMillis));
            case Revocation.OfCredential(String name, Credential credential) ->
                change(new ApplicationCommand.Change(
                        name, ApplicationCommand.Settings.of(List.of(), List.of(credential))));
            case Revocation.OfSignInToken(String name, long token, Instant expires) ->
                change(new ApplicationCommand.RevokeSignIn(name, token, expires.toEpochMilli()));
            case Revocation.OfInterface it -> remove(it);
            case Revocation.OfSelfRenewal(String name) ->
                change(new ApplicationCommand.Change(name, ApplicationCommand.Settings.ofSelfRenewal(false)));
            case Revocation.OfJwtIssuer(String name) -> change(new ApplicationCommand.RemoveIssuer(name));
            case Revocation.OfApplicationPin it -> revoke(it, deadlineNanos);
            case Revocation.OfUnattended(int slot) -> restrict(slot, new UnattendedChange.Disabled(), deadlineNanos);
            case Revocation.OfCompatiblePolicy(int slot) ->
                tighten(
                        slot,
                        new TokenPolicy.Change(Optional.of(KeyPolicy.STRICT), List.of(), List.of()),
                        deadlineNanos);
            case Revocation.OfExemption(int slot, Exemption exemption) ->
                tighten(slot, new TokenPolicy.Change(Optional.empty(), List.of(), List.of(exemption)), deadlineNanos);
            case Revocation.OfApprovals _ -> approvals.denyAll(_ -> true, AUTHOR);
            case Revocation.OfBreakGlass _ -> signIns.disableBreakGlass();
            case Revocation.OfSignIns it when it.withSecondFactor() -> signIns.resetSecondFactor(it.operator());
            case Revocation.OfSignIns it -> signIns.endSessions(it.operator());
            case Revocation.OfRole it -> operators.change(now -> without(now, it));
            case Revocation.OfProvider(String name) ->
                operators.change(now -> now.provider(name).isPresent() ? now.withoutProvider(name) : now);
        }
    }

    private void repeat(Revocation.OfKey it, long atMillis, long deadlineNanos) throws UnavailableException {
        StateChange change = new StateChange(
                it.to(),
                "revoked or destroyed after the backup that was restored",
                new UserAndTime(new KeyUser(AUTHOR.toString(), true), atMillis));
        if (hsm.ask(
                                Call.withoutSession(Principal.NODE, deadlineNanos),
                                new KeyRequest.Change(
                                        KeyScope.of(new SlotId(it.slot())),
                                        it.key(),
                                        new KeyChange.RepeatState(change)))
                        instanceof Outcome.Refused<KeyChangeResult>(Fault fault, var _)
                && fault != Fault.SLOT_ID_INVALID) {
            throw new UnavailableException("slot " + it.slot() + " returned " + fault);
        }
    }

    /** A deletion is not scheduled again, because getting the key back may be the reason for the restore. */
    private void disable(Revocation.OfHold it, long deadlineNanos) throws UnavailableException {
        KeyHold hold = it.hold() == KeyHold.DELETION ? KeyHold.APPLICATION : it.hold();
        change(it.slot(), it.main(), new KeyChange.SetHold(hold, true), deadlineNanos);
    }

    /** Does nothing if the backup lacks the token or the key. */
    private void change(int slot, ObjectHandle key, KeyChange change, long deadlineNanos) throws UnavailableException {
        Call call = Call.withoutSession(Principal.NODE, deadlineNanos);
        if (hsm.ask(call, new KeyRequest.Change(KeyScope.of(new SlotId(slot)), key, change))
                        instanceof Outcome.Refused<KeyChangeResult>(Fault fault, Optional<Reason> reason)
                && fault != Fault.SLOT_ID_INVALID
                && !(reason.orElse(null) instanceof KeyRefusal)) {
            throw new UnavailableException("slot " + slot + " returned " + fault);
        }
    }

    /** A key can have thousands of parts, so each request has a timeout of its own. */
    private void suspend(Revocation.OfAllVersions it, long atMillis, long deadlineNanos) throws UnavailableException {
        Optional<Key> key = new RestoredKeys(hsm).find(it.slot(), new KeySelector.WithHandle(it.part()), deadlineNanos);
        for (ObjectHandle part : key.map(Key::handles).orElse(List.of())) {
            repeatPatiently(new Revocation.OfKey(it.slot(), part, KeyState.SUSPENDED), Instant.ofEpochMilli(atMillis));
        }
    }

    private void revoke(Revocation.OfApplicationPin it, long deadlineNanos) throws UnavailableException {
        Optional<OwnerId> owner = applications
                .read()
                .find(it.application())
                .filter(found -> !found.revoked())
                .map(Peer::ownerOf);
        if (owner.isPresent()) {
            restrict(it.slot(), new UnattendedChange.PinRevoked(owner.get(), it.application()), deadlineNanos);
        }
    }

    /** A token that the backup lacks, or that is attended or full, has no such PIN. */
    private void restrict(int slot, UnattendedChange.Restriction change, long deadlineNanos)
            throws UnavailableException {
        if (admin.tokenManager().restrict(new SlotId(slot), change, newRequest(), deadlineNanos)
                        instanceof Outcome.Refused<Outcome.Unit>(Fault fault, var _)
                && !Set.of(Fault.SLOT_ID_INVALID, Fault.ACTION_PROHIBITED, Fault.DEVICE_MEMORY)
                        .contains(fault)) {
            throw new UnavailableException("slot " + slot + " returned " + fault);
        }
    }

    private void tighten(int slot, TokenPolicy.Change change, long deadlineNanos) throws UnavailableException {
        SlotId id = new SlotId(slot);
        if (admin.token(id, deadlineNanos)
                                .flatMap(token -> admin.tokenManager()
                                        .configure(
                                                id,
                                                new TokenCommand.ConfigureToken(
                                                        token.view().serial(), change, newRequest()),
                                                deadlineNanos))
                        instanceof Outcome.Refused<Outcome.Unit>(Fault fault, var _)
                && fault != Fault.SLOT_ID_INVALID
                && fault != Fault.TOKEN_NOT_INITIALIZED) {
            throw new UnavailableException("slot " + slot + " returned " + fault);
        }
    }

    /** The token records no result for the request, so its number only has to differ from those in progress. */
    private static RequestId newRequest() {
        return new RequestId(NO_PROCESS, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
    }

    /** An application cannot be without an interface, and the log is no reason to give it a new one. */
    private void remove(Revocation.OfInterface it) throws UnavailableException {
        Set<ApplicationInterface> left = new HashSet<>(applications
                .read()
                .find(it.application())
                .map(RegisteredApplication::interfaces)
                .orElse(Set.of()));
        if (left.remove(it.removed())) {
            change(
                    left.isEmpty()
                            ? new ApplicationCommand.Revoke(it.application())
                            : new ApplicationCommand.Change(
                                    it.application(), ApplicationCommand.Settings.of(left, List.of())));
        }
    }

    /** A refusal means that the backup does not have the application or the grant. */
    private void change(ApplicationCommand command) throws UnavailableException {
        var _ = applications.change(command, AUTHOR.toString());
    }

    private void revoke(CertificateRevocation revocation) throws UnavailableException {
        boolean isStored = operators
                .certificates()
                .change(registry -> registry.hasRoomFor(revocation)
                        ? new AgreedState.Change<CertificateEvent, Boolean>(
                                List.of(new CertificateEvent.Revoked(revocation)), true)
                        : new AgreedState.Change<CertificateEvent, Boolean>(List.of(), false));
        if (!isStored) {
            throw new IllegalStateException("there is no room to revoke the certificates of " + revocation.name());
        }
    }

    private static OperatorSettings without(OperatorSettings now, Revocation.OfRole it) {
        if (!now.hasProvider(it.provider())) {
            return now;
        }
        Assignee assignee = it.group().isEmpty()
                ? new Assignee(it.provider(), Assignee.Kind.OPERATOR, it.operator())
                : now.group(it.provider(), it.group());
        // The audit log names tokens by labels that may have changed, so the role is revoked for all of them.
        return now.withRoles(assignee, now.rolesOf(assignee).minus(Roles.of(Set.of(it.role()))));
    }
}
