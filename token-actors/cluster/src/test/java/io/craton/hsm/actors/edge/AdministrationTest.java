package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.DrainAnswer;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.TokenLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cluster-wide administration through one node. */
@Timeout(180)
@ExtendWith(FakeCluster.Shared.class)
class AdministrationTest {
    private static final Duration SOON = Duration.ofSeconds(10);

    private final FakeCluster cluster;
    private final AdminService admin;

    AdministrationTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.admin = cluster.admin("n2");
    }

    @Test
    void unlocksAPinAndDestroysATokenWhosePinsAreLost() {
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication user = new TestApplication(cluster, "n2");
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES_OF_OWNER; i++) {
            assertRefused(
                    user.at().ask(user.call(), new HsmRequest.InitToken(slot, user.pin("wrong pin"), "x")),
                    Fault.PIN_INCORRECT);
        }
        assertRefused(
                user.at().ask(user.call(), new HsmRequest.InitToken(slot, user.pin(TestApplication.SO_PIN), "x")),
                Fault.PIN_LOCKED);

        done(admin.unlockPin(slot, Role.SECURITY_OFFICER, operator(), deadline()));
        SessionHandle session = user.open(slot);
        done(user.login(session, Role.SECURITY_OFFICER, TestApplication.SO_PIN));

        String serial = done(admin.token(slot, deadline())).view().serial();
        assertRefused(admin.blankToken(slot, serial, operator(), deadline()), Fault.SESSION_EXISTS);
        user.close(session);
        assertRefused(admin.blankToken(slot, "another", operator(), deadline()), Fault.ARGUMENTS_BAD);
        done(admin.blankToken(slot, serial, operator(), deadline()));
        assertThat(done(admin.token(slot, deadline())).view().initialized()).isFalse();
        done(user.at().ask(user.call(), new HsmRequest.InitToken(slot, user.pin("a new SO PIN"), "anew")));
    }

    @Test
    void describesEveryNode() {
        assertThat(admin.nodes())
                .hasSize(3)
                .allSatisfy(answer -> assertThat(answer).isInstanceOf(NodeAnswer.Described.class));
        assertThat(admin.nodes().stream().map(NodeAnswer::node)).containsExactly("n1", "n2", "n3");
    }

    @Test
    void passesLeadershipThroughItsLeaderAndRefusesWhatDoesNotExist() {
        done(admin.transferLeadership("g1", "n3", SOON));
        assertRefused(admin.transferLeadership("g9", "n3", SOON), Fault.ARGUMENTS_BAD);
        assertRefused(admin.transferLeadership("g1", "n9", SOON), Fault.ARGUMENTS_BAD);
    }

    @Test
    void drainsNodesWhileAMajorityIsLeftAndGivesThemNoLeadershipMeanwhile() {
        assertThat(admin.drain("n3", true, SOON)).isEqualTo(new DrainAnswer.Done());
        try {
            assertThat(admin.drain("n2", true, SOON))
                    .isEqualTo(new DrainAnswer.Refused(
                            "draining n2 leaves 1 of 3 voters, but 2 are needed: n3 is draining"));
            assertRefused(admin.transferLeadership("g1", "n3", SOON), Fault.ACTION_PROHIBITED);
        } finally {
            assertThat(admin.drain("n3", false, SOON)).isEqualTo(new DrainAnswer.Done());
        }
        assertThat(admin.drain("n2", true, SOON)).isEqualTo(new DrainAnswer.Done());
        assertThat(admin.drain("n2", false, SOON)).isEqualTo(new DrainAnswer.Done());
        assertThat(admin.drain("n9", true, SOON)).isEqualTo(new DrainAnswer.NoSuchNode());
    }

    @Test
    void showsATokenWithItsApplicationsAndSessions() {
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication user = new TestApplication(cluster, "n3");
        SessionHandle session = user.openLoggedIn(slot);

        TokenDescription token = done(admin.token(slot, deadline()));
        assertThat(token.view().initialized()).isTrue();
        assertThat(token.logins()).isEqualTo(1);
        ApplicationView shown = done(admin.applications(slot, Optional.empty(), 1_000, deadline())).entries().stream()
                .filter(view -> view.application().equals(user.id()))
                .findFirst()
                .orElseThrow();
        assertThat(shown.login()).contains(Role.USER);
        assertThat(shown.nodes()).containsExactly("n3");
        Page<SessionEntry> sessions =
                done(admin.sessions(slot, Optional.of(user.id()), new SessionHandle(0), 10, deadline()));
        assertThat(sessions.entries()).containsExactly(new SessionEntry(session, user.id(), true));
        assertThat(sessions.isLast()).isTrue();
        assertRefused(admin.token(FakeCluster.MISSING_SLOT, deadline()), Fault.SLOT_ID_INVALID);
    }

    @Test
    void pagesThroughObjectsAndSearchesThemByPartOfTheLabel() {
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication user = new TestApplication(cluster, "n1");
        SessionHandle session = user.openLoggedIn(slot);
        for (int i = 0; i < 7; i++) {
            user.hmacKey(session, true);
        }

        List<ObjectHandle> seen = new ArrayList<>();
        ObjectHandle after = new ObjectHandle(0);
        boolean isLast = false;
        while (!isLast) {
            ObjectPage page = done(objects(user, session, "", after));
            page.objects().forEach(object -> seen.add(object.handle()));
            isLast = page.isLast();
            after = page.reached();
        }
        assertThat(seen).hasSize(7).doesNotHaveDuplicates().isSorted();
        assertThat(done(objects(user, session, "no such label", FoundObjects.START))
                        .objects())
                .isEmpty();
        assertRefused(
                objects(new TestApplication(cluster, "n1"), session, "", FoundObjects.START),
                Fault.SESSION_HANDLE_INVALID);

        user.restrict("web", new AccessPolicy(List.of(Grant.parse("slot=all label=other")), Rates.UNLIMITED));
        assertThat(done(objects(user, session, "", FoundObjects.START)).objects())
                .as("objects that the grants hide")
                .isEmpty();
    }

    private static Outcome<ObjectPage> objects(
            TestApplication by, SessionHandle session, String labelPart, ObjectHandle after) {
        return by.at()
                .ask(
                        by.call(),
                        new KeyRequest.ListObjects(
                                KeyScope.of(session), new ObjectQuery(Attributes.NONE, labelPart, after, 3)));
    }

    @Test
    void anEvictedApplicationUsesNothingAnyMoreAndMayComeBack() {
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication user = new TestApplication(cluster, "n3");
        SessionHandle session = user.openLoggedIn(slot);
        ObjectHandle key = user.hmacKey(session, true);
        TestApplication bystander = new TestApplication(cluster, "n3");
        SessionHandle other = bystander.openLoggedIn(slot);

        done(admin.evictApplication(slot, user.id(), operator(), deadline()));

        assertRefused(user.at().ask(user.call(), new HsmRequest.GetSession(session)), Fault.SESSION_HANDLE_INVALID);
        assertRefused(
                user.at().ask(user.call(), new HsmRequest.GetPublicAttributes(session, key)),
                Fault.SESSION_HANDLE_INVALID);
        assertThat(done(bystander.at().ask(bystander.call(), new HsmRequest.GetSession(other)))
                        .login())
                .contains(Role.USER);
        done(admin.evictApplication(slot, user.id(), operator(), deadline()));
        assertThat(user.openLoggedIn(slot)).isNotEqualTo(session);
    }

    @Test
    void closesOneSessionAndLeavesTheOthersOfTheApplication() {
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        TestApplication user = new TestApplication(cluster, "n1");
        SessionHandle first = user.openLoggedIn(slot);
        SessionHandle second = user.open(slot);

        done(admin.evictSession(first, operator(), deadline()));

        assertRefused(user.at().ask(user.call(), new HsmRequest.GetSession(first)), Fault.SESSION_HANDLE_INVALID);
        assertThat(done(user.at().ask(user.call(), new HsmRequest.GetSession(second)))
                        .login())
                .contains(Role.USER);
        done(admin.evictSession(first, operator(), deadline()));
        assertRefused(admin.evictSession(new SessionHandle(0), operator(), deadline()), Fault.SESSION_HANDLE_INVALID);
    }

    private RequestId operator() {
        ApplicationId id =
                cluster.service("n2").admit(new Peer.Named("app-0", "user 0")).application();
        return new RequestId(id, 1);
    }

    private static long deadline() {
        return System.nanoTime() + Duration.ofSeconds(60).toNanos();
    }
}
