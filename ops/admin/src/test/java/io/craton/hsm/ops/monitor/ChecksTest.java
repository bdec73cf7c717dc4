package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.actors.view.PreviousVersionUse;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.audit.AuditProblem;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.core.limit.LimitWarnings;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.keys.lifecycle.RotationScheduler;
import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertBoard.DiskSpace;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.config.AlertSettings;
import io.craton.hsm.ops.route.cluster.ClusterViews;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChecksTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long MIB = 1 << 20;
    private static final Duration WEEK = Duration.ofDays(7);
    private static final AlertSettings SETTINGS = new AlertSettings(
            Duration.ofSeconds(10),
            100,
            WEEK,
            Duration.ofDays(30),
            10,
            5_000 * MIB,
            100,
            Duration.ofSeconds(300),
            true);

    /** Node n1 leads a group of {@code size} nodes that has committed 1 000 entries. */
    private static NodeAnswer node(String name, int size, Role role, long applied, boolean serving) {
        List<NodeDescription.Member> members = IntStream.rangeClosed(1, role == Role.LEADER ? size : 0)
                .mapToObj(i -> new NodeDescription.Member("n" + i, true, NodeDescription.MemberStatus.STAYS, 0, 0))
                .toList();
        NodeDescription.Group meta =
                new NodeDescription.Group("meta", role, 1, Optional.of("n1"), 1_000, applied, true, members);
        NodeDescription.Levels levels = new NodeDescription.Levels(5, 5);
        return new NodeAnswer.Described(
                new NodeDescription(
                        name, "1", levels, 1, serving, false, List.of(meta), List.of(), List.of(), List.of()),
                Instant.EPOCH);
    }

    private static NodeAnswer leader(int size) {
        return node("n1", size, Role.LEADER, 1_000, true);
    }

    private static NodeAnswer follower(String name, long applied) {
        return node(name, 0, Role.FOLLOWER, applied, true);
    }

    private static NodeAnswer silent(String name) {
        return new NodeAnswer.Silent(name, Optional.empty());
    }

    private static List<String> found(NodeAnswer... nodes) {
        return ClusterChecks.of(ClusterViews.of("prod", "n1", List.of(nodes), List.of()), 100).stream()
                .map(it -> it.kind().id() + " " + it.subject())
                .toList();
    }

    private static RegisteredApplication withApiTokens(String name, int... daysLeft) {
        List<Credential> tokens = IntStream.of(daysLeft)
                .<Credential>mapToObj(days -> new Credential.Generated(
                        SecretKind.API_TOKEN,
                        "%016d".formatted(days),
                        Octets.EMPTY,
                        Duration.ofDays(days).toMillis()))
                .toList();
        return with(name, tokens);
    }

    private static RegisteredApplication with(String name, List<Credential> credentials) {
        return new RegisteredApplication(
                name,
                1,
                "",
                Set.of(ApplicationInterface.VAULT),
                credentials,
                List.of(),
                AccessPolicy.NONE,
                ResourceLimits.DEFAULT,
                false,
                new RegisteredApplication.Author("anne", 0));
    }

    @Test
    void anApiTokenIsNoSuccessorOfAnAccessKey() {
        Credential token = withApiTokens("web", 90).credentials().getFirst();
        Credential key = new Credential.Generated(SecretKind.ACCESS_KEY, "A".repeat(20), Octets.EMPTY, 1_000);

        assertThat(CredentialCheck.of(List.of(with("web", List.of(token, key))), Instant.EPOCH))
                .map(it -> it.detail())
                .containsExactly("Its last access key, AAAAAAAAAAAAAAAAAAAA, expires at 1970-01-01T00:00:01Z.");
    }

    @Test
    void reportsTheApplicationsWhoseLastApiTokenExpiresWithinTwoWeeks() {
        List<RegisteredApplication> applications = List.of(
                withApiTokens("none"),
                withApiTokens("expired", 0),
                withApiTokens("rotated", 1, 15),
                withApiTokens("due", 14, 1));

        assertThat(CredentialCheck.of(applications, Instant.EPOCH))
                .map(it -> it.subject() + ": " + it.detail())
                .containsExactly(
                        "due: Its last API token, 0000000000000014, expires at 1970-01-15T00:00:00Z.",
                        "expired: Its last API token, 0000000000000000, expired at 1970-01-01T00:00:00Z.");
        assertThat(CredentialCheck.of(
                        IntStream.rangeClosed(0, CredentialCheck.MAX_APPLICATIONS)
                                .mapToObj(i -> withApiTokens("web" + i, 1))
                                .toList(),
                        Instant.EPOCH))
                .hasSize(CredentialCheck.MAX_APPLICATIONS);
    }

    @Test
    void aHealthyClusterOfAnySizeHasNoFinding() {
        assertThat(found(leader(1))).isEmpty();
        assertThat(found(leader(2), follower("n2", 1_000))).isEmpty();
        assertThat(found(leader(3), follower("n2", 1_000), follower("n3", 900))).isEmpty();
    }

    @Test
    void findsMissingLaggingAndRecoveringNodes() {
        assertThat(found(leader(3), follower("n2", 899), silent("n3")))
                .containsExactly("no-fault-tolerance prod", "node-lagging n2", "node-unreachable n3");
        assertThat(found(leader(3), follower("n2", 1_000), node("n3", 0, Role.RECOVERING, 1_000, false)))
                .containsExactly("no-fault-tolerance prod", "node-not-serving n3", "node-lagging n3");
    }

    @Test
    void withoutAQuorumItIsNoNewsThatANodeDoesNotServe() {
        assertThat(found(node("n1", 0, Role.FOLLOWER, 1_000, false), silent("n2"), silent("n3")))
                .containsExactly("no-quorum prod", "node-unreachable n2", "node-unreachable n3");
    }

    @Test
    void theSilenceOfARemovedNodeIsNoAuditProblem() {
        ClusterView cluster = ClusterViews.of("prod", "n1", List.of(leader(2), silent("n2")), List.of());
        List<AuditProblem> problems = List.of(
                new AuditProblem(AuditProblem.Kind.FILLING, "n1", "Filling."),
                new AuditProblem(AuditProblem.Kind.SILENT, "n2", "Silent."),
                new AuditProblem(AuditProblem.Kind.SILENT, "removed", "Silent."),
                new AuditProblem(AuditProblem.Kind.FAULT, "removed-after-an-attack", "Modified."));

        assertThat(ClusterChecks.ofAudit(problems, cluster))
                .extracting(it -> it.kind().id() + " " + it.subject())
                .containsExactly(
                        "audit-log-filling n1", "audit-log-problem n2", "audit-log-problem removed-after-an-attack");
    }

    @Test
    void aNewClusterHasTimeForItsFirstBackup() {
        Instant founded = Instant.parse("2026-01-01T00:00:00Z");
        Instant late = founded.plus(WEEK).plusSeconds(1);
        SharedAlerts state = SharedAlerts.NONE.after(new AlertEvent.TrackingBegan(founded.toEpochMilli()));
        SharedAlerts saved = state.after(new AlertEvent.BackupMade(late.toEpochMilli()));

        assertThat(ClusterChecks.ofBackup("prod", SharedAlerts.NONE, WEEK, late))
                .isEmpty();
        assertThat(ClusterChecks.ofBackup("prod", state, WEEK, founded.plus(WEEK)))
                .isEmpty();
        assertThat(ClusterChecks.ofBackup("prod", state, WEEK, late).map(Finding::detail))
                .contains("No backup was made since 2026-01-01T00:00:00Z.");
        assertThat(ClusterChecks.ofBackup("prod", state, Duration.ZERO, late)).isEmpty();
        assertThat(ClusterChecks.ofBackup("prod", saved, WEEK, late.plus(WEEK))).isEmpty();
        assertThat(ClusterChecks.ofBackup("prod", saved, WEEK, late.plus(WEEK).plusSeconds(1)))
                .isPresent();
    }

    private static Optional<AlertKind> disk(DiskCheck check, long freeMegabytes, long totalMegabytes) {
        return check.check(new DiskSpace(freeMegabytes * MIB, totalMegabytes * MIB))
                .map(Finding::kind);
    }

    @Test
    void diskSpaceIsLowBelowBothThresholdsAndRecoversWithAMargin() {
        DiskCheck check = new DiskCheck("n1", Path.of("/data"), SETTINGS);

        assertThat(disk(check, 5_000, 1_000_000)).isEmpty();
        assertThat(disk(check, 1_000, 10_000)).isEmpty();
        assertThat(disk(check, 999, 10_000)).contains(AlertKind.DISK_SPACE_LOW);
        assertThat(disk(check, 199, 10_000)).contains(AlertKind.DISK_ALMOST_FULL);
        assertThat(disk(check, 219, 10_000)).contains(AlertKind.DISK_ALMOST_FULL);
        assertThat(disk(check, 220, 10_000)).contains(AlertKind.DISK_SPACE_LOW);
        assertThat(disk(check, 1_099, 10_000)).contains(AlertKind.DISK_SPACE_LOW);
        assertThat(disk(check, 1_100, 10_000)).isEmpty();
    }

    @Test
    void countsRejectedCallsInASlidingWindow() {
        RejectionCheck check = new RejectionCheck("n1", SETTINGS);

        assertThat(check.check(Map.of("web", 50L), 0)).isEmpty();
        assertThat(check.check(Map.of("web", 99L), 100 * SECOND)).isEmpty();
        assertThat(check.check(Map.of("web", 100L), 200 * SECOND))
                .map(Finding::subject)
                .containsExactly("web");
        assertThat(check.check(Map.of("web", 100L), 301 * SECOND))
                .as("half the threshold remains")
                .hasSize(1);
        assertThat(check.check(Map.of("web", 100L), 401 * SECOND)).isEmpty();
        assertThat(check.check(Map.of("web", 99L), 402 * SECOND))
                .as("the counter was reset")
                .hasSize(1);
    }

    @Test
    void reportsOnlyTheApplicationsWithTheMostRejectedCalls() {
        Map<String, Long> totals = IntStream.rangeClosed(0, RejectionCheck.MAX_APPLICATIONS)
                .boxed()
                .collect(Collectors.toMap(i -> "a" + i, i -> 100L + i));

        assertThat(new RejectionCheck("n1", SETTINGS).check(totals, 0))
                .map(Finding::subject)
                .hasSize(RejectionCheck.MAX_APPLICATIONS)
                .doesNotContain("a0");
    }

    private static TokenDetails token(PinStanding soPin) {
        TokenView view = new TokenView(
                new SlotId(0),
                true,
                "payments",
                "0",
                true,
                PinStanding.COUNT_LOW,
                soPin,
                0,
                0,
                1,
                4,
                64,
                0,
                Optional.empty(),
                TokenPolicy.DEFAULT,
                false);
        TokenDetails.PinStatus status = new TokenDetails.PinStatus(1, List.of());
        return new TokenDetails(
                new TokenDescription(view, 0, 0, 0, 0, 0, 0, 0, 0, false),
                0,
                status,
                status,
                LimitWarnings.NONE,
                List.of(),
                false,
                List.of(),
                Optional.empty());
    }

    @Test
    void namesWhoUsesAPreviousVersionUntilThatHasStopped() {
        TokenDetails clear = token(PinStanding.CLEAR);
        List<PreviousVersionUse> uses = new ArrayList<>(List.of(
                new PreviousVersionUse(new KeyName(new ObjectHandle(6), "web.v1", false), "shop", 60_000, false)));
        PinCheck check = new PinCheck(
                () -> Optional.of(new TokenSlots(List.of(new SlotId(0)), List.of())),
                _ -> Optional.of(new TokenDetails(
                        clear.description(),
                        3,
                        clear.userPin(),
                        clear.soPin(),
                        LimitWarnings.NONE,
                        List.copyOf(uses),
                        false,
                        List.of(),
                        Optional.empty())),
                0);

        check.refresh(1, 0);
        assertThat(check.findings())
                .singleElement()
                .extracting(Finding::detail)
                .asString()
                .endsWith("\"shop\" uses key \"web.v1\", with an overlap until 1970-01-01T00:01:00Z.");

        uses.clear();
        check.refresh(1, PinCheck.MIN_INTERVAL.toNanos());
        assertThat(check.findings()).isEmpty();
    }

    @Test
    void namesKeysAtTheirLimitsButLogsAndStoresNoPrivateLabel() {
        TokenDetails clear = token(PinStanding.CLEAR);
        LimitWarnings limits = new LimitWarnings(
                List.of(new KeyName(new ObjectHandle(4), "", true)),
                List.of(
                        new KeyName(new ObjectHandle(5), "merger", true),
                        new KeyName(new ObjectHandle(6), "web", false)));
        PinCheck check = new PinCheck(
                () -> Optional.of(new TokenSlots(List.of(new SlotId(0)), List.of())),
                _ -> Optional.of(new TokenDetails(
                        clear.description(),
                        3,
                        clear.userPin(),
                        clear.soPin(),
                        limits,
                        List.of(),
                        false,
                        List.of(),
                        Optional.empty())),
                0);
        check.refresh(1, 0);
        AlertTracker tracker = new AlertTracker(Duration.ZERO, 0);
        tracker.update(check.findings(), Map.of(), Instant.EPOCH, 0);
        Alert alert = tracker.shared().getFirst();

        assertThat(alert.privateDetail())
                .isEqualTo("Blocked by a restore in token \"payments\": a private key (handle 4)."
                        + " At 90 % of a limit or more in token \"payments\":"
                        + " key \"merger\", key \"web\".");
        assertThat(alert.describe()).contains("\"web\"", "(handle 5)").doesNotContain("merger");
        AlertExchange exchange = new AlertExchange("n1", 0);
        AlertExchange.Report report = new AlertExchange.Report(List.of(), Optional.of(List.of(alert)), List.of("n1"));
        SharedAlerts stored = SharedAlerts.NONE;
        for (AlertEvent event : exchange.events(stored, report, true, Instant.ofEpochSecond(1))) {
            stored = stored.after(event);
        }
        assertThat(stored.toString()).contains("web").doesNotContain("merger");
        assertThat(exchange.events(stored, report, true, Instant.ofEpochSecond(1)))
                .isEmpty();
    }

    @Test
    void asksTokensOnlyAfterAChangeAndKeepsALockWhileTheyAreUnreachable() {
        Map<SlotId, TokenDetails> tokens = new ConcurrentHashMap<>(Map.of(new SlotId(0), token(PinStanding.LOCKED)));
        AtomicInteger asked = new AtomicInteger();
        PinCheck check = new PinCheck(
                () -> Optional.of(new TokenSlots(List.of(new SlotId(0)), List.of())),
                slot -> {
                    asked.incrementAndGet();
                    return Optional.ofNullable(tokens.get(slot));
                },
                0);

        check.refresh(1, 0);
        check.refresh(2, SECOND);
        check.refresh(1, 100 * SECOND);
        assertThat(asked).hasValue(1);

        tokens.clear();
        check.refresh(2, 100 * SECOND);
        assertThat(check.isComplete()).isFalse();
        assertThat(check.findings())
                .containsExactly(Finding.shared(
                        AlertKind.PIN_LOCKED, "payments", "The SO PIN of token \"payments\" is locked for everyone."));

        tokens.put(new SlotId(0), token(PinStanding.CLEAR));
        check.refresh(2, 105 * SECOND);
        assertThat(check.findings()).isEmpty();
    }

    @Test
    void saysThatADeletionIsOverdueAndKeepsItsLabelPrivate() {
        KeyName key = new KeyName(new ObjectHandle(6), "old", true);
        Finding finding = KeyScheduleCheck.of(List.of(new RotationScheduler.Overdue(
                        new SlotId(1),
                        "demo",
                        List.of(new RotationScheduler.OverdueKey(
                                key, true, Optional.of(KeyRefusal.DELETION_HELD), Optional.empty())))))
                .getFirst();

        assertThat(finding.kind().id()).doesNotContain("rotation");
        assertThat(finding.kind().title()).contains("deletion");
        assertThat(finding.detail())
                .contains("token \"demo\"", "is due for deletion: The key was restored")
                .doesNotContain("\"old\"");
        assertThat(finding.privateDetail()).contains("key \"old\"");
    }
}
