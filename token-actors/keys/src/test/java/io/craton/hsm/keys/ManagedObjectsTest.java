package io.craton.hsm.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectChange;
import io.craton.hsm.keys.managed.ObjectSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the token enforces about owners, times and metadata, also against the calls of PKCS#11. */
@ExtendWith(FakeCluster.Shared.class)
class ManagedObjectsTest {
    private static final Octets NOTE = Octets.ofHex("01");
    private static final Attributes STARTED =
            Attributes.builder().put(AttributeType.VENDOR_START_TIME, 0).build();

    private final UnattendedToken token;
    private final KeyService keys;
    private final ManagedObjects objects;
    private final ManagedObject waiting;

    ManagedObjectsTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
        keys = token.at("n1", "nas", "owner=nas allow=use,export,create,destroy,lifecycle");
        objects = new ManagedObjects(keys);
        ObjectSettings settings = revision(1);
        settings.start(KeyDates.NEVER);
        keys.generate("k", KeySpec.named("aes"), objects.properties("k", List.of(settings)));
        waiting = objects.search("tape").findFirst().orElseThrow();
    }

    @AfterEach
    void closeSessions() {
        token.close();
    }

    @Test
    void keepsAGrantByLabelFromPlantingKeysOnAnOwner() {
        KeyService shop = token.at("n1", "shop", "label=shop-1 allow=use,create");
        KeyProperties owned = objects.properties("shop-1", List.of(revision(1)));

        assertThatThrownBy(() -> shop.generate("shop-1", KeySpec.named("aes"), owned))
                .hasMessageContaining("create");
        assertThat(new ManagedObjects(shop).search("")).isEmpty();
    }

    @Test
    void keepsACopyFromStartingBeforeItsOriginal() {
        assertThatThrownBy(() -> copy(STARTED)).isInstanceOf(Refusal.class);
        for (boolean isOnToken : List.of(true, false)) {
            ObjectHandle copy = copy(
                    Attributes.builder().put(AttributeType.TOKEN, isOnToken).build());
            assertThatThrownBy(() -> keys.token()
                            .inSession(session -> new HsmRequest.SetAttributes(session, copy, Template.of(STARTED))))
                    .isInstanceOf(Refusal.class);
        }
    }

    @Test
    void doesNotReviveAKeyThatHasEnded() {
        ObjectSettings settings = new ObjectSettings(ObjectClass.SECRET_KEY);
        settings.end(1);
        change(waiting, settings);

        settings.end(KeyDates.NEVER);
        ManagedObject ended = objects.readAgain(waiting).orElseThrow();
        assertThatThrownBy(() -> change(ended, settings))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        it -> assertThat(ManagedObjects.isOutdated(it)).isFalse());
    }

    @Test
    void acceptsEachRevisionOnceAndShowsItOnEveryNode() {
        ManagedObjects elsewhere = new ManagedObjects(token.at("n2", "spare", "owner=nas allow=use,lifecycle"));
        assertThat(elsewhere.lookUp("tape", it -> it.metadata().revision(), _ -> true))
                .containsExactly(1L);

        change(waiting, revision(2));
        assertOutdated(() -> change(waiting, revision(2)));
        assertThat(elsewhere.lookUp("tape", it -> it.metadata().revision(), _ -> true))
                .containsExactly(2L);
    }

    @Test
    void passesTheOwnerAndOnlyTheInheritedMetadataToTheNextVersion() {
        token.at("n2", "spare", "owner=nas allow=use,lifecycle")
                .rotation()
                .rotate(waiting.key(), Overlap.of(Duration.ZERO), Staging.NEVER);

        assertThat(objects.search("tape"))
                .map(it -> List.of(it.metadata().inherited(), it.metadata().own()))
                .containsExactly(List.of(NOTE, NOTE), List.of(NOTE, Octets.EMPTY));
    }

    @Test
    void showsTheKeyOfAnOwnerOnlyThroughAGrantThatNamesTheOwner() {
        assertThat(List.of("label=k*", "label=k", "keys=all", "owner=other", "label=k* owner=nas", "owner=*"))
                .map(it -> token.at("n1", "shop", it).list("").keys().size())
                .containsExactly(0, 0, 0, 0, 1, 1);
    }

    @Test
    void destroysNoObjectThatWasActivatedAfterItWasRead() {
        objects.commit(List.of(new ObjectChange(waiting).setState(KeyState.ACTIVE, "test")));

        assertOutdated(() -> objects.commit(List.of(new ObjectChange(waiting).destroy())));
        assertThat(objects.search("tape")).hasSize(1);
    }

    @Test
    void showsAFetchOnANodeThatHasCachedTheObject() {
        ManagedObjects elsewhere = new ManagedObjects(token.at("n2", "spare", "owner=nas allow=use"));
        ManagedObject cached = elsewhere.lookUp("tape", it -> it, _ -> true).getFirst();

        objects.markFetched(waiting);

        assertThat(cached.isFetched()).isFalse();
        assertThat(elsewhere.withExactFetch(cached).orElseThrow().isFetched()).isTrue();
        assertThat(elsewhere.lookUp("tape", ManagedObject::isFetched, _ -> true))
                .containsExactly(true);
    }

    private void change(ManagedObject object, ObjectSettings settings) {
        objects.commit(List.of(new ObjectChange(object).set(settings)));
    }

    private static void assertOutdated(Runnable change) {
        assertThatThrownBy(change::run)
                .isInstanceOfSatisfying(
                        Refusal.class,
                        it -> assertThat(ManagedObjects.isOutdated(it)).isTrue());
    }

    private ObjectHandle copy(Attributes changes) {
        return keys.token()
                .inSession(session -> new HsmRequest.CopyObject(session, waiting.handle(), Template.of(changes)));
    }

    private static ObjectSettings revision(long number) {
        ObjectSettings settings = new ObjectSettings(ObjectClass.SECRET_KEY);
        settings.metadata(new ObjectMetadata(number, List.of(ObjectMetadata.term(Octets.utf8("tape"))), NOTE, NOTE));
        return settings;
    }
}
