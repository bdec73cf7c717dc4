package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.data;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.session.SessionIndex;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.SearchCache;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node answers repeated searches itself, and never with an outdated result. The reader is on n2. */
@ExtendWith(FakeCluster.Shared.class)
class CachedSearchTest {
    private static final int LIMIT = 100;

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication reader;
    private final TestApplication writer;
    private final SessionHandle reading;
    private final SessionHandle writing;
    private final String label = UUID.randomUUID().toString();

    CachedSearchTest(FakeCluster cluster) {
        this.cluster = cluster;
        cluster.consensus().lead("n1");
        this.slot = cluster.commonSlot();
        this.reader = new TestApplication(cluster, "n2");
        this.writer = new TestApplication(cluster, "n3");
        this.reading = reader.open(slot);
        this.writing = writer.openLoggedIn(slot);
    }

    @AfterEach
    void heal() {
        cluster.heal("n2");
    }

    private static Attributes labelled(String label) {
        return Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.LABEL, text(label))
                .build();
    }

    private HsmRequest.FindObjects search(String wanted) {
        return new HsmRequest.FindObjects(reading, Template.of(labelled(wanted)), FoundObjects.START, LIMIT);
    }

    private List<ObjectHandle> find(String wanted) {
        return done(reader.at().ask(reader.call(), search(wanted))).handles();
    }

    /** Repeats the search until it succeeds without any time to ask the leader. */
    private void cache(String wanted, ObjectHandle... expected) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .until(() -> {
                    assertThat(find(wanted)).containsExactly(expected);
                    return reader.at()
                            .ask(reader.call(Duration.ZERO), search(wanted))
                            .isDone();
                });
    }

    @Test
    void showsCreationsChangesAndDestructionsAtOnce() {
        String renamed = label + " renamed";
        cache(label);
        ObjectHandle object = writer.create(writing, data(label, true, false));
        cache(label, object);
        cache(renamed);

        Attributes change =
                Attributes.builder().put(AttributeType.LABEL, text(renamed)).build();
        done(writer.at().ask(writer.call(), new HsmRequest.SetAttributes(writing, object, Template.of(change))));
        assertThat(find(label)).isEmpty();
        cache(renamed, object);

        done(writer.at().ask(writer.call(), new HsmRequest.DestroyObject(writing, object)));
        assertThat(find(renamed)).isEmpty();
    }

    @Test
    void showsLoginsAndLogoutsOnAnotherNodeAtOnce() {
        ObjectHandle hidden = writer.create(writing, data(label, true, true));
        cache(label);

        reader.strayTo("n3");
        done(reader.login(reading, Role.USER, TestApplication.USER_PIN));
        reader.strayTo("n2");
        cache(label, hidden);

        reader.strayTo("n3");
        reader.logout(reading);
        reader.strayTo("n2");
        assertThat(find(label)).isEmpty();
    }

    @Test
    void answersNothingOnAnIsolatedNodeAfterACreation() {
        cache(label);
        cluster.cut("n2");

        ObjectHandle object = writer.create(writing, data(label, true, false));

        assertThat(reader.at().ask(reader.call(Duration.ZERO), search(label)).isDone())
                .isFalse();
        cluster.heal("n2");
        assertThat(find(label)).containsExactly(object);
    }

    /** The end of an application is not acknowledged, and waits like any change of a login. */
    @Test
    void anInitialisationDoesNotOvertakeTheEndOfAnApplication() {
        SlotId own = cluster.freshSlot();
        writer.initToken(own);
        for (String leader : List.of("n2", "n3", "n1")) {
            TestApplication tool = new TestApplication(cluster, leader);
            done(tool.login(tool.open(own), Role.SECURITY_OFFICER, TestApplication.SO_PIN));
            TestApplication next = new TestApplication(cluster, leader);

            // A new leader holds back the changes of logins.
            cluster.consensus().lead(leader);
            done(next.at().ask(next.call(), new HsmRequest.GetToken(own)));
            tool.at().applicationEnded(tool.id());

            next.initToken(own);
        }
    }

    @Test
    void showsACreationByTheNextLeaderAtOnce() {
        cache(label);
        cluster.consensus().lead("n3");

        ObjectHandle object = writer.create(writing, data(label, true, false));

        assertThat(find(label)).containsExactly(object);
        cluster.consensus().lead("n1");
    }

    @Test
    void addsTheObjectsOfAllSessionsWithoutTheLeader() {
        SessionHandle other = reader.open(slot);
        cache(label);
        List<ObjectHandle> fillers = IntStream.range(0, SessionIndex.MIN_OBJECTS)
                .mapToObj(i -> reader.create(other, data(label + i, false, false)))
                .toList();
        cache(label);
        ObjectHandle object = reader.create(other, data(label, false, false));
        cache(label, object);

        Attributes change =
                Attributes.builder().put(AttributeType.LABEL, text(label)).build();
        done(reader.at()
                .ask(reader.call(), new HsmRequest.SetAttributes(reading, fillers.getFirst(), Template.of(change))));
        assertThat(find(label)).containsExactly(fillers.getFirst(), object);
        assertThat(find(label + 0)).isEmpty();

        done(reader.at().ask(reader.call(), new HsmRequest.DestroyObject(reading, object)));
        assertThat(find(label)).containsExactly(fillers.getFirst());
        reader.close(other);
        assertThat(find(label)).isEmpty();
    }

    @Test
    void findsSessionObjectsThatWereCreatedOnAnotherNode() {
        SessionHandle other = reader.open(slot);
        cache(label);

        reader.moveTo("n3");
        ObjectHandle object = reader.create(other, data(label, false, false));
        reader.moveTo("n2");

        cache(label, object);
    }

    @Test
    void letsNodesCacheOnlyShortAndCompleteResults() {
        for (int i = 0; i < SearchCache.MAX_OBJECTS; i++) {
            writer.create(writing, data(label, true, false));
        }
        assertThat(mayCache(SearchCache.MAX_OBJECTS)).isFalse();
        assertThat(mayCache(LIMIT)).isTrue();

        ObjectHandle oneMore = writer.create(writing, data(label, true, false));

        assertThat(find(label)).hasSize(SearchCache.MAX_OBJECTS + 1).endsWith(oneMore);
        assertThat(mayCache(LIMIT)).isFalse();
    }

    /** Asks without a lease, so that no later change invalidates the topic and keeps it from being cached. */
    private boolean mayCache(int limit) {
        TokenReply reply = cluster.ask(
                slot,
                replyTo -> new TokenMessage.LeaseSearch(
                        reader.id(), reading, labelled(label), limit, "no node", false, true, replyTo));
        return reply instanceof TokenReply.LeasedSearch it
                && !it.grant().topics().isEmpty();
    }
}
