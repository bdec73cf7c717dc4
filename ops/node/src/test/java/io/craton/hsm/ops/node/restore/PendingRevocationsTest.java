package io.craton.hsm.ops.node.restore;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.audit.AuditedHsm;
import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.audit.RecordNames;
import io.craton.hsm.audit.Recorder;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.application.IssuedSecret;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.application.RegistryResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The token stands for a restored backup: the audit log has changes that the token lacks. */
class PendingRevocationsTest {
    private static final SlotId SLOT = new SlotId(0);
    private static final Outcome<KeyChangeResult> UNANSWERED = Outcome.refused(Fault.NO_MAJORITY);

    @TempDir
    private Path directory;

    private final Instant backup = Instant.now().minusSeconds(1);
    private final KeyFixture keys = new KeyFixture();
    private final Fixture node = (Fixture) keys.node();
    private final MemoryTrail oldLog = new MemoryTrail();
    private boolean withKeyLabels = true;

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void deniesTheRequestsThatWereOpenInTheBackupAlsoIfTheLogHasNoChange() throws IOException {
        var wipe = new ApprovalService.ProposedChange(
                new OperatorId("ldap", "olga"),
                AdminOperation.TOKEN_FORCE_INIT,
                1,
                new ChangeText("", "", "", SlotSet.of(SLOT)).joined());
        var _ = node.approvals.ask(wipe, "request".toCharArray(), "run");
        var _ = node.approvals.approve(node.approvals.list().getFirst().id(), new OperatorId("ldap", "bob"));

        restore();

        assertThat(node.approvals.list().getFirst().request().progress())
                .isInstanceOf(ChangeRequest.Progress.Denied.class);
    }

    @Test
    void suspendsAllVersionsOfADestroyedKeyThatHasMoreObjectsThanARecordLists() throws IOException {
        Key key = withThreeVersions("www");
        withThreeVersions("other");
        List<ObjectHandle> destroyed = new ArrayList<>(key.handles());
        destroyed.addAll(
                1,
                LongStream.range(0, VersionLedger.MAX_VERSIONS * Key.MAX_PARTS)
                        .mapToObj(i -> ObjectHandle.ofToken(1_000_000 + i))
                        .toList());
        lose(
                destroyed.get(1),
                new KeyChange.Destroy(true),
                Outcome.done(new KeyChangeResult(Optional.empty(), destroyed, KeyReport.NONE)));
        keys.logOut();

        restore();
        keys.logIn();

        assertThat(states("www")).containsExactly(KeyState.SUSPENDED, KeyState.SUSPENDED, KeyState.SUSPENDED);
        assertThat(states("other")).containsOnly(KeyState.ACTIVE);
    }

    @Test
    void repeatsStatesAndUnansweredDeletionsAndSkipsKeysThatTheBackupLacks() throws IOException {
        Key leaked = withThreeVersions("leaked");
        lose(
                leaked.selected(),
                new KeyChange.SetState(KeyState.COMPROMISED, "leaked", 0),
                changed(leaked.current().handles()));
        Key.Version oldest = leaked.versions().getFirst();
        lose(oldest.handle(), new KeyChange.Destroy(false), changed(oldest.handles()));
        lose(withThreeVersions("due").selected(), new KeyChange.DestroyIfDue(), Outcome.refused(Fault.NO_MAJORITY));
        ObjectHandle newer = ObjectHandle.ofToken(1_000_000);
        lose(newer, new KeyChange.Destroy(true), changed(List.of(newer)));

        restore();

        assertThat(states("leaked")).containsExactly(KeyState.SUSPENDED, KeyState.ACTIVE, KeyState.COMPROMISED);
        assertThat(states("due")).containsOnly(KeyState.SUSPENDED);
    }

    @Test
    void disablesKeysAgainUnlessTheyWereEnabled() throws IOException {
        loseOnAllVersions("disabled", new KeyChange.SetHold(KeyHold.OPERATOR, true));
        loseOnAllVersions(
                "enabled",
                new KeyChange.SetHold(KeyHold.APPLICATION, true),
                new KeyChange.SetHold(KeyHold.OPERATOR, false));
        loseOnAllVersions("deleted", new KeyChange.ScheduleDeletion(1, true));
        loseOnAllVersions("recovered", new KeyChange.ScheduleDeletion(1, true), new KeyChange.CancelDeletion());
        loseOnAllVersions(
                "cancelled", new KeyChange.ScheduleDeletion(1, true), new KeyChange.CancelDeletion(false, true));
        ObjectHandle newer = ObjectHandle.ofToken(1_000_000);
        lose(newer, new KeyChange.SetHold(KeyHold.VERSION, true), changed(List.of(newer)));

        restore();

        assertThat(List.of("disabled", "deleted")).flatMap(this::states).containsOnly(KeyState.DISABLED);
        assertThat(List.of("enabled", "recovered")).flatMap(this::states).containsOnly(KeyState.ACTIVE);
        assertThat(find("deleted").deletion()).isEmpty();
        assertThat(find("cancelled").current().holds()).containsExactly(KeyHold.APPLICATION);
    }

    @Test
    void constrainsKeysAgainUnlessTheConstraintWasLifted() throws IOException {
        loseOnAllVersions("old", edit(new KeyEdit.MinEncryptionVersion(3), new KeyEdit.MinDecryptionVersion(2)));
        loseOnAllVersions(
                "lowered", edit(new KeyEdit.MinDecryptionVersion(3)), edit(new KeyEdit.MinDecryptionVersion(1)));
        loseOnAllVersions(
                "expired",
                edit(
                        new KeyEdit.Expires(1),
                        new KeyEdit.DeletionProtection(true),
                        new KeyEdit.PermittedOperations(List.of(Operation.VERIFY))));

        restore();

        assertThat(states("old")).containsExactly(KeyState.DISABLED, KeyState.RESTRICTED, KeyState.ACTIVE);
        assertThat(states("lowered")).containsOnly(KeyState.ACTIVE);
        assertThat(states("expired")).containsExactly(KeyState.ACTIVE, KeyState.ACTIVE, KeyState.RESTRICTED);
        assertThat(find("expired").constraints().isDeletionProtected()).isTrue();
        assertThat(find("expired").current().constraints().permitted()).containsExactly(Operation.VERIFY);
    }

    @Test
    void repeatsUnansweredChangesByName() throws IOException {
        loseUnanswered("destroyed", new KeyChange.Destroy(true));
        loseUnanswered("stopped", new KeyChange.SetState(KeyState.COMPROMISED, "leaked", 0, false, true));
        loseUnanswered(
                "old",
                new KeyChange.All(edit(new KeyEdit.MinDecryptionVersion(2), new KeyEdit.DeletionProtection(true))));
        loseUnanswered(
                "versions",
                new KeyChange.OfVersions(
                        List.of(1, KeyChange.OfVersions.CURRENT), new KeyChange.SetHold(KeyHold.VERSION, true)));
        withThreeVersions("azure");
        lose(KeySelector.name("Azure"), new KeyChange.ScheduleDeletion(1, true), UNANSWERED);
        lose(KeySelector.name("newer"), new KeyChange.Destroy(true), UNANSWERED);
        withThreeVersions("other");

        restore();

        assertThat(states("destroyed")).containsOnly(KeyState.SUSPENDED);
        assertThat(states("stopped")).containsOnly(KeyState.COMPROMISED);
        assertThat(states("old").getFirst()).isEqualTo(KeyState.DISABLED);
        assertThat(find("old").constraints().isDeletionProtected()).isTrue();
        assertThat(states("versions")).containsExactly(KeyState.DISABLED, KeyState.ACTIVE, KeyState.DISABLED);
        assertThat(states("azure")).containsOnly(KeyState.DISABLED);
        assertThat(states("other")).containsOnly(KeyState.ACTIVE);
    }

    @Test
    void followsWhatHappenedToAKeyAroundAnUnansweredChange() throws IOException {
        loseUnanswered("enabled", new KeyChange.SetHold(KeyHold.APPLICATION, true));
        Key enabled = find("enabled");
        lose(
                enabled.selected(),
                new KeyChange.SetHold(KeyHold.APPLICATION, false),
                changed(enabled.versions().stream().map(Key.Version::handle).toList()));
        lose(withThreeVersions("before").selected(), new KeyChange.Rename("after"), changed(List.of()));
        lose(KeySelector.name("after"), new KeyChange.Destroy(true), UNANSWERED);

        restore();

        assertThat(states("enabled")).containsOnly(KeyState.ACTIVE);
        assertThat(states("before")).containsOnly(KeyState.SUSPENDED);
    }

    @Test
    void warnsOfAnUnansweredChangeIfTheLogHasNoNames() throws IOException {
        withKeyLabels = false;
        loseUnanswered("www", new KeyChange.Destroy(true));

        assertThat(laterChanges().report())
                .anyMatch(line -> line.contains("DestroyKey") && !line.startsWith("*"))
                .anyMatch(line -> line.contains("the log has no names of keys"));
    }

    private void loseUnanswered(String name, KeyChange change) {
        withThreeVersions(name);
        lose(KeySelector.name(name), change, UNANSWERED);
    }

    private static KeyChange edit(KeyEdit... edits) {
        return new KeyChange.Edit(List.of(edits), false);
    }

    private void loseOnAllVersions(String name, KeyChange... changes) {
        Key key = withThreeVersions(name);
        for (KeyChange change : changes) {
            lose(
                    key.selected(),
                    change,
                    changed(key.versions().stream().map(Key.Version::handle).toList()));
        }
    }

    @Test
    @Tag("full")
    void revokesThePinAndTheSelfRenewalOfAnApplicationAndMakesTheTokenAttendedAgain()
            throws IOException, UnavailableException {
        try (AgreedCluster cluster = new AgreedCluster(directory, List.of(ApplicationService.KIND));
                ApplicationService applications = applicationsOf(cluster.node("n1"))) {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> applications.read().applications().isEmpty());
            applications.change(
                    new ApplicationCommand.Create(
                            "web", ApplicationCommand.Settings.of(Set.of(ApplicationInterface.PKCS11), List.of())),
                    "anne");
            node.applications = applications;
            String on = "{\"unattended\":true,\"userPin\":\"1234\"}";
            String pin = "{\"application\":\"web\",\"userPin\":\"1234\",\"newPin\":\"web-pin-1\"}";
            MemoryTrail undo = new MemoryTrail();
            change(undo, AdminOperation.TOKEN_SET_UNATTENDED, on);
            change(oldLog, AdminOperation.PIN_REVOKE, "{\"application\":\"web\"}");
            change(undo, AdminOperation.PIN_SET, pin);
            change(oldLog, AdminOperation.APPLICATION_SET, "{\"selfRenewal\":false}");
            change(undo, AdminOperation.APPLICATION_SET, "{\"selfRenewal\":true}");

            restore();
            assertThat(applications.read().find("web").orElseThrow().renewals().allowed())
                    .isFalse();
            assertThat(unattended().orElseThrow().pins().values())
                    .containsExactly(new UnattendedState.ApplicationPin("web", Optional.empty()));

            change(oldLog, AdminOperation.TOKEN_SET_UNATTENDED, on.replace("true", "false"));
            change(undo, AdminOperation.TOKEN_SET_UNATTENDED, on);

            restore();
            assertThat(unattended()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void revokesTheTokensAgainThatHadRevokedThemselves() throws IOException, UnavailableException {
        try (AgreedCluster cluster = new AgreedCluster(directory, List.of(ApplicationService.KIND));
                ApplicationService applications = applicationsOf(cluster.node("n1"))) {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> applications.read().applications().isEmpty());
            node.applications = applications;
            IssuedSecret secret = applications.issue(SecretKind.API_TOKEN, backup.plusSeconds(600));
            applications.change(
                    new ApplicationCommand.Create(
                            "web",
                            ApplicationCommand.Settings.of(
                                    Set.of(ApplicationInterface.VAULT), List.of(secret.credential()))),
                    "anne");
            long expires = backup.plusSeconds(600).toEpochMilli();
            AuditAction.Detail web = AuditAction.detail("name", "web");
            for (AuditAction act : List.of(
                    AuditAction.of(
                            "RevokeCredential",
                            web,
                            AuditAction.detail("credential", secret.credential().text())),
                    AuditAction.of(
                            "RevokeSignInToken",
                            web,
                            AuditAction.detail("id", "7"),
                            AuditAction.detail("expiresMillis", expires)))) {
                oldLog.write(new AuditEntry(Instant.now(), Actor.Itself.NODE, act, AuditEntry.SUCCESS, ""));
            }

            restore();

            RegisteredApplication restored = applications.read().find("web").orElseThrow();
            assertThat(restored.credentials()).isEmpty();
            assertThat(applications.read().signIns().endMillis(restored.generation(), 7, expires))
                    .isZero();
        }
    }

    private static ApplicationService applicationsOf(AgreedCluster.Node node) {
        return new ApplicationService(
                node.system(),
                node.consensus(),
                node.states(),
                ClusterKey.of(new byte[ClusterKey.BYTES]),
                _ -> () -> {},
                _ -> {},
                Clock.systemUTC());
    }

    private void change(MemoryTrail log, AdminOperation operation, String body) {
        Operator sam = new Operator(
                new OperatorId("certificate", "sam"), Set.of(Role.SECURITY_OFFICER), SecondFactorUse.NOT_REQUIRED);
        done(new JsonCaller(
                        operation == AdminOperation.APPLICATION_SET
                                ? new RegistryResource(node).routes()
                                : keys.routes(),
                        log.operators())
                .ask(
                        new RouteCaller.Caller(sam, "192.0.2.1"),
                        operation,
                        operation == AdminOperation.APPLICATION_SET ? Map.of("name", "web") : Map.of("slot", "0"),
                        Map.of(),
                        body.getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<UnattendedState> unattended() {
        return keys.token().internals().tokens().pin(SLOT).state().unattended();
    }

    private Key withThreeVersions(String name) {
        keys.generate("ec", name);
        done(keys.call(AdminOperation.KEY_ROTATE, name, Map.of()));
        done(keys.call(AdminOperation.KEY_ROTATE, name, Map.of()));
        return find(name);
    }

    private List<KeyState> states(String name) {
        return find(name).versions().stream().map(Key.Version::state).toList();
    }

    private Key find(String name) {
        KeyRequest.Find find = new KeyRequest.Find(KeyScope.of(SLOT), KeySelector.name(name));
        return ((Outcome.Done<Key>) node.hsm.ask(call(), find)).value();
    }

    private static Call call() {
        return Call.withoutSession(
                Principal.operator("anne"),
                System.nanoTime() + Duration.ofMinutes(1).toNanos());
    }

    private static Outcome<KeyChangeResult> changed(List<ObjectHandle> objects) {
        return Outcome.done(new KeyChangeResult(Optional.empty(), objects, KeyReport.NONE));
    }

    /** Records a change with the answer that the old cluster gave. */
    private void lose(ObjectHandle key, KeyChange change, Outcome<KeyChangeResult> answer) {
        lose(new KeySelector.WithHandle(key), change, answer);
    }

    private void lose(KeySelector key, KeyChange change, Outcome<KeyChangeResult> answer) {
        HsmService oldCluster = new ForwardingHsm(node.hsm) {
            @Override
            @SuppressWarnings("unchecked")
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                return (Outcome<R>) answer;
            }
        };
        Recorder recorder = new Recorder(
                oldLog, Clock.systemUTC(), KeyUseAuditMode.BATCHED, new RecordNames(_ -> "demo", withKeyLabels));
        var _ = new AuditedHsm(oldCluster, recorder)
                .ask(call(), new KeyRequest.Change(KeyScope.of(SLOT), KeyTarget.of(key), change));
    }

    private LaterChanges laterChanges() throws IOException {
        StringBuilder lines = new StringBuilder();
        ChainHead head = ChainHead.before("n1");
        for (AuditEntry entry : oldLog.entries) {
            ChainHead.Added added = head.add(entry);
            head = added.head();
            lines.append(new String(added.line(), StandardCharsets.UTF_8)).append('\n');
        }
        return LaterChanges.read(List.of(Files.writeString(directory.resolve("log"), lines)), backup);
    }

    @SuppressWarnings("NullAway") // Only the services that these records need exist.
    private void restore() throws IOException {
        laterChanges().saveTo(directory);
        new PendingRevocations(
                        keys.token().admin(),
                        node.hsm,
                        node.applications,
                        null,
                        null,
                        node.approvals,
                        new MemoryTrail().operators())
                .repeatAll(directory);
    }
}
