package io.craton.hsm.auth.approval;

import static io.craton.hsm.auth.approval.ApprovalSamples.ALICE;
import static io.craton.hsm.auth.approval.ApprovalSamples.BOB;
import static io.craton.hsm.auth.approval.ApprovalSamples.CAROL;
import static io.craton.hsm.auth.approval.ApprovalSamples.T0;
import static io.craton.hsm.auth.approval.ApprovalSamples.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand.Fault;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ApprovalMachineTest {
    private static final String ID = "01";

    private final InMemoryApprovalState state = new InMemoryApprovalState();
    private long now = T0;

    /** A follower that replays the events and a node that loads a snapshot both reach the same state. */
    @AfterEach
    void everyNodeHasTheSameState() {
        assertThat(state.replayed()).isEqualTo(state.current());
        assertThat(ApprovalCodec.decode(ApprovalCodec.encode(state.current()))).isEqualTo(state.current());
    }

    @Test
    void letsAChangeBeginWhenEnoughOthersHaveApprovedIt() {
        ask(ID, ALICE, 2);
        refused(begin("a"), Fault.NOT_APPROVED);
        accepted(approve(BOB));
        refused(begin("a"), Fault.NOT_APPROVED);
        accepted(approve(CAROL));
        accepted(begin("a"));
        accepted(finish("a", true));
        assertThat(progress()).isEqualTo(new Progress.CarriedOut("a", now));
    }

    @Test
    void givesTheRequestsOfADeletedTokenToTheWholeCluster() {
        for (int slot : List.of(1, 2)) {
            String text = new ChangeText("request", "words", "", SlotSet.of(new SlotId(slot))).joined();
            accepted(new ApprovalCommand.Ask(
                    "0" + slot, ChangeRequest.asked(ALICE, "key.destroy", text, ApprovalSamples.WHOLE, 1, now)));
        }

        accepted(new ApprovalCommand.Disown(new SlotId(1)));

        assertThat(state.current().all().values())
                .extracting(it -> ChangeText.parse(it.text()).tokens())
                .containsExactly(SlotSet.ALL, SlotSet.of(new SlotId(2)));
    }

    @Test
    void letsOneAttemptBeginAndNoOther() {
        ask(ID, ALICE, 1);
        accepted(approve(BOB));
        accepted(begin("a"));
        refused(begin("b"), Fault.ENDED);
        accepted(finish("b", false));
        refused(begin("b"), Fault.ENDED);
        accepted(finish("a", true));
        refused(begin("b"), Fault.ENDED);
        accepted(finish("a", false));
        refused(begin("b"), Fault.ENDED);
    }

    @Test
    void keepsTheApprovalsOfWhatWasRefusedAndHasChangedNothing() {
        ask(ID, ALICE, 1);
        accepted(approve(BOB));
        accepted(begin("a"));
        accepted(finish("a", false));
        accepted(begin("b"));
        refused(begin("c"), Fault.ENDED);
    }

    @Test
    void selfApprovalIsRefusedUnderAnyProviderOrSpelling() {
        ask(ID, ALICE, 1);
        for (OperatorId same :
                List.of(ALICE, new OperatorId("certificate", "alice"), new OperatorId("oidc", " Alice"))) {
            refused(approve(same), Fault.OWN_REQUEST);
        }
        refused(begin("a"), Fault.NOT_APPROVED);
    }

    @Test
    void aPersonCountsOnce() {
        ask(ID, ALICE, 2);
        accepted(approve(BOB));
        accepted(approve(BOB));
        accepted(approve(new OperatorId("ldap", "BOB")));
        assertThat(state.current().find(ID).orElseThrow().approvals()).containsOnlyKeys(BOB);
        refused(begin("a"), Fault.NOT_APPROVED);
    }

    @Test
    void aDenialEndsARequestDespiteApprovals() {
        ask(ID, ALICE, 1);
        accepted(approve(BOB));
        accepted(new ApprovalCommand.Deny(now, ID, CAROL));
        refused(begin("a"), Fault.ENDED);
        refused(approve(BOB), Fault.ENDED);
        refused(new ApprovalCommand.Deny(now, ID, BOB), Fault.ENDED);
        assertThat(progress()).isEqualTo(new Progress.Denied(CAROL, now));
    }

    @Test
    void expiresAfterADayToTheMillisecond() {
        ask(ID, ALICE, 1);
        accepted(approve(BOB));
        now = T0 + ApprovalLimits.OPEN_MILLIS;
        refused(begin("a"), Fault.ENDED);
        refused(approve(CAROL), Fault.ENDED);
        now--;
        accepted(new ApprovalCommand.Sweep(now));
        assertThat(progress()).isEqualTo(Progress.Open.OPEN);
        accepted(begin("a"));
    }

    @Test
    void sweepsUpWhatHasExpiredOnceAndForgetsItLater() {
        ask(ID, ALICE, 1);
        now = T0 + ApprovalLimits.OPEN_MILLIS;
        assertThat(state.submit(new ApprovalCommand.Sweep(now)))
                .isEqualTo(CommandResult.accepted(new ApprovalEvent.Progressed(ID, Progress.Expired.EXPIRED)));
        assertThat(state.submit(new ApprovalCommand.Sweep(now))).isEqualTo(CommandResult.accepted());
        now = T0 + ApprovalLimits.KEPT_MILLIS;
        accepted(new ApprovalCommand.Sweep(now));
        assertThat(state.current()).isEqualTo(ChangeRequests.NONE);
        refused(approve(BOB), Fault.UNKNOWN);
    }

    @Test
    void limitsEntriesPerOperatorAndInTotal() {
        for (int i = 0; i < ApprovalLimits.MAX_REQUESTS; i++) {
            ask("%02x".formatted(i), new OperatorId("ldap", "o" + i / ApprovalLimits.MAX_OPEN_PER_OPERATOR), 1);
        }
        refused(new ApprovalCommand.Ask("ff", request(new OperatorId("ldap", "o0"), 1, now)), Fault.FULL);
        refused(new ApprovalCommand.Ask("ff", request(ALICE, 1, now)), Fault.FULL);
        refused(new ApprovalCommand.Ask("00", request(ALICE, 1, now)), Fault.DUPLICATE);
        accepted(new ApprovalCommand.Deny(now, "07", BOB));
        accepted(new ApprovalCommand.Ask("ff", request(ALICE, 1, now)));
        assertThat(state.current().all())
                .hasSize(ApprovalLimits.MAX_REQUESTS)
                .doesNotContainKey("07")
                .containsKey("ff");
    }

    /** For any sequence of commands, no request starts without enough approvals, and none is executed twice. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void executesNothingTwiceAndNothingThatWasNotApproved(long seed) {
        Random random = new Random(seed);
        Model model = new Model();
        for (int i = 0; i < 20_000; i++) {
            now += random.nextInt(200_000);
            ApprovalCommand command = model.any(random, now, "%x".formatted(i));
            ChangeRequests before = state.current();
            if (state.submit(command) instanceof CommandResult.Accepted<?, ?>) {
                model.saw(before, command);
            }
            assertThat(state.current().all()).hasSizeLessThanOrEqualTo(ApprovalLimits.MAX_REQUESTS);
        }
        assertThat(model.begun).as("attempts that began").isGreaterThan(50);
    }

    /** An independent model that tracks accepted commands and checks every start. */
    private static final class Model {
        private static final List<OperatorId> PEOPLE =
                List.of(ALICE, BOB, CAROL, new OperatorId("ldap", "bob"), new OperatorId("ldap", "dan"));

        private final Set<String> approvals = new HashSet<>();
        private final Set<String> ended = new HashSet<>();
        private final Map<String, String> running = new HashMap<>();
        private int begun;

        ApprovalCommand any(Random random, long now, String run) {
            String id = "%02x".formatted(random.nextInt(40));
            OperatorId who = PEOPLE.get(random.nextInt(PEOPLE.size()));
            return switch (random.nextInt(12)) {
                case 0, 1 -> new ApprovalCommand.Ask(id, request(who, 1 + random.nextInt(2), now));
                case 2, 3, 4, 5 -> new ApprovalCommand.Approve(now, id, who);
                case 6 -> new ApprovalCommand.Deny(now, id, who);
                case 7, 8 -> new ApprovalCommand.Begin(now, id, run);
                case 9, 10 -> new ApprovalCommand.Finish(now, id, running.getOrDefault(id, run), random.nextBoolean());
                default -> new ApprovalCommand.Sweep(now);
            };
        }

        void saw(ChangeRequests before, ApprovalCommand command) {
            switch (command) {
                case ApprovalCommand.Ask it -> {
                    approvals.removeIf(approval -> approval.startsWith(it.id() + " "));
                    ended.remove(it.id());
                    running.remove(it.id());
                }
                case ApprovalCommand.Approve it -> {
                    assertThat(before.find(it.id()).orElseThrow().requester().name())
                            .isNotEqualTo(it.by().name());
                    approvals.add(it.id() + " " + it.by().name());
                }
                case ApprovalCommand.Deny it -> ended.add(it.id());
                case ApprovalCommand.Begin it -> {
                    ChangeRequest request = before.find(it.id()).orElseThrow();
                    assertThat(approvals.stream().filter(approval -> approval.startsWith(it.id() + " ")))
                            .hasSizeGreaterThanOrEqualTo(request.needed());
                    assertThat(it.atMillis()).isLessThan(request.untilMillis());
                    assertThat(ended).doesNotContain(it.id());
                    assertThat(running.put(it.id(), it.run())).as("two at once").isNull();
                    begun++;
                }
                case ApprovalCommand.Finish it -> {
                    if (running.remove(it.id(), it.run()) && it.done()) {
                        ended.add(it.id());
                    }
                }
                case ApprovalCommand.Sweep _,
                        ApprovalCommand.Disown _,
                        ApprovalCommand.Use _,
                        ApprovalCommand.Witness _ -> {}
            }
        }
    }

    private void ask(String id, OperatorId requester, int needed) {
        accepted(new ApprovalCommand.Ask(id, request(requester, needed, now)));
    }

    private ApprovalCommand approve(OperatorId by) {
        return new ApprovalCommand.Approve(now, ID, by);
    }

    private ApprovalCommand begin(String run) {
        return new ApprovalCommand.Begin(now, ID, run);
    }

    private ApprovalCommand finish(String run, boolean done) {
        return new ApprovalCommand.Finish(now, ID, run, done);
    }

    private Progress progress() {
        return state.current().find(ID).orElseThrow().progress();
    }

    private void accepted(ApprovalCommand command) {
        assertThat(state.submit(command)).isInstanceOf(CommandResult.Accepted.class);
    }

    private void refused(ApprovalCommand command, Fault fault) {
        assertThat(state.submit(command)).isEqualTo(CommandResult.refused(fault));
    }
}
