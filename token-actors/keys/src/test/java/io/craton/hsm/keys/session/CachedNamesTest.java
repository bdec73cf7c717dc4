package io.craton.hsm.keys.session;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.deadline;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.actors.memory.NodeMemory.Budget;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.UnattendedToken;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A change on n1 evicts the names that it concerns from the cache of n2 before it is answered, and no others. */
@ExtendWith(FakeCluster.Shared.class)
class CachedNamesTest {
    private static final byte[] DATA = utf8("a message");
    private static final Duration DAY = Duration.ofDays(1);
    private static final KeySelector WEB = KeySelector.name("web");

    private final FakeCluster cluster;
    private final UnattendedToken token;
    private final TestApplication process;
    private final SessionHandle session;
    private final Key web;

    CachedNamesTest(FakeCluster cluster) {
        this.cluster = cluster;
        token = new UnattendedToken(cluster);
        web = token.generate("web", "ec");
        token.generate("bystander", "aes");
        process = new TestApplication(cluster, "n1");
        session = process.openLoggedIn(token.slot);
    }

    @AfterEach
    void closeSessions() {
        process.close(session);
        token.close();
    }

    private KeyService owner() {
        return token.at("n1");
    }

    private KeyService shop() {
        return token.at("n2", "shop", "keys=all allow=use");
    }

    private Key cached(KeySelector selector) {
        return shop().operations().lookUp(selector).orElseThrow();
    }

    /** The requests of a use under a lease, which can lapse for a moment on a busy machine. */
    private List<String> requestsOf(Runnable use) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(() -> token.isLeased("n2"));
        token.requests.clear();
        use.run();
        return List.copyOf(token.requests);
    }

    /** There is no second try, which would find the name cached again. */
    private void assertBystanderIsStillCached() {
        int before = token.requestsWithoutLease.get();
        List<String> requests = requestsOf(this::useBystander);
        if (token.requestsWithoutLease.get() == before) {
            assertThat(requests).containsExactly("Encrypt");
        }
    }

    private void useBystander() {
        shop().operations().encrypt("bystander", DATA, new byte[0]);
    }

    private void cache(Runnable lookUp) {
        useBystander();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(requestsOf(() -> {
                            lookUp.run();
                            useBystander();
                        }))
                        .containsExactly("Encrypt"));
    }

    private void assertSeenAtOnce(KeySelector selector, Runnable change, Predicate<Key> isChanged) {
        cache(() -> assertThat(isChanged.test(cached(selector))).isFalse());
        change.run();
        assertThat(cached(selector)).matches(isChanged);
        assertBystanderIsStillCached();
    }

    @Test
    void keepsANameThroughWritesOfSecretsLoginsAndChangesOfOtherKeys() {
        cache(() -> {});
        List<Runnable> changes = List.of(
                () -> owner().secrets().put("password", OptionalInt.empty(), Octets.utf8("first")),
                () -> owner().secrets().put("password", OptionalInt.empty(), Octets.utf8("second")),
                () -> process.logout(session),
                () -> {
                    TestApplication other = new TestApplication(cluster, "n2");
                    other.close(other.openLoggedIn(token.slot));
                },
                () -> owner().rotation().rotate(web, Overlap.of(DAY), Staging.NEVER),
                () -> owner().destroy(web, true));

        for (Runnable change : changes) {
            change.run();
            assertBystanderIsStillCached();
        }
    }

    @Test
    void seesEachVersionByEveryKindOfName() {
        List<KeySelector> names = List.of(
                WEB,
                new KeySelector.Named("WEB", ((KeySelector.Named) WEB).kind(), true),
                new KeySelector.WithUid(web.uid()),
                new KeySelector.WithPermanentName("web"),
                new KeySelector.WithId(web.current().id()),
                new KeySelector.WithHandle(web.selected()));
        for (KeySelector name : names) {
            Key before = owner().find(WEB);
            assertSeenAtOnce(
                    name,
                    () -> owner().rotation().rotate(before, Overlap.of(DAY), Staging.NEVER),
                    key -> key.current().number() > before.current().number());
        }
    }

    @Test
    void cachesAKeyWithManyVersionsByItsUid() {
        IntStream.range(0, 40)
                .forEach(_ -> owner().rotation().rotate(owner().find(WEB), Overlap.of(DAY), Staging.NEVER));

        cache(() -> cached(new KeySelector.WithUid(web.uid())));
        cache(() -> cached(new KeySelector.WithPermanentName("web")));
    }

    @Test
    void seesAStagedVersionAndADestroyedOne() {
        Key rotated = owner().rotation().rotate(web, Overlap.of(DAY), Staging.NEVER);
        Key first = rotated.selecting(rotated.versions().getFirst());

        assertSeenAtOnce(
                WEB, () -> owner().destroy(first, false), key -> key.versions().size() == 1);
        assertSeenAtOnce(
                WEB,
                () -> owner().rotation().rotate(owner().find(WEB), Overlap.of(DAY), Staging.ALWAYS),
                key -> key.inStage(Key.Stage.STAGED).isPresent());
    }

    @Test
    void seesHoldsEditsAndLimits() {
        Optional<Long> none = Optional.empty();
        LimitChange limit = new LimitChange.SetLimits(LimitedOperation.SIGN, Optional.of(9L), none, none, none);

        assertSeenAtOnce(WEB, () -> owner().states().setHold(web, KeyHold.APPLICATION, true), Key::isDisabled);
        assertSeenAtOnce(
                WEB, () -> owner().states().setHold(web, KeyHold.APPLICATION, false), key -> !key.isDisabled());
        assertSeenAtOnce(
                WEB,
                () -> owner().edit(web, List.of(new KeyEdit.Description("front"))),
                key -> key.description().equals("front"));
        assertSeenAtOnce(WEB, () -> owner().limits().apply(TokenObject.of(web.main()), limit), Key::hasLimits);
    }

    @Test
    void seesSchedules() {
        Duration month = DAY.multipliedBy(30);

        assertSeenAtOnce(
                WEB,
                () -> owner().change(
                                KeyTarget.of(web),
                                new KeyChange.SetSchedule(month.toMillis(), DAY.toMillis(), false, month.toMillis())),
                key -> key.schedule().isPresent());
        assertSeenAtOnce(
                WEB,
                () -> owner().rotation().unschedule(web),
                key -> key.schedule().isEmpty());
        assertSeenAtOnce(
                WEB,
                () -> owner().scheduleDeletion(web, month),
                key -> key.deletion().isPresent());
        assertSeenAtOnce(
                WEB, () -> owner().cancelDeletion(web), key -> key.deletion().isEmpty());
    }

    @Test
    void seesEachChangeOfASecret() {
        KeySelector name = KeySelector.secret("password");
        Runnable write = () -> owner().secrets().put("password", OptionalInt.empty(), Octets.utf8("secret"));
        Predicate<Key> isDeleted = key -> key.current().constraints().deletionMillis() != VersionConstraints.NEVER;
        write.run();

        assertSeenAtOnce(name, write, key -> key.current().number() == 2);
        assertSeenAtOnce(name, () -> owner().secrets().delete("password", List.of(2)), isDeleted);
        assertSeenAtOnce(name, () -> owner().secrets().undelete("password", List.of(2)), isDeleted.negate());
        assertSeenAtOnce(
                name,
                () -> owner().secrets().destroy("password", List.of(1)),
                key -> key.version(1).isEmpty());
        assertSeenAtOnce(
                name,
                () -> owner().secrets().configure("password", List.of(new KeyEdit.KeptVersions(3)), List.of()),
                key -> key.constraints().keptVersions() == 3);

        owner().destroy(owner().find(name), true);
        assertThat(shop().secrets().lookUp("password")).isEmpty();
    }

    @Test
    void seesANewCertificate() {
        assertSeenAtOnce(
                new KeySelector.WithHandle(web.selected()),
                () -> new CertificateSigner(owner(), web, "a certificate", "CN=web", List.of())
                        .selfSign(DAY, false, false),
                key -> !key.current().certificates().isEmpty());
    }

    @Test
    void seesTheStateOfTheOriginalOfACopy() {
        ObjectHandle original = generateThroughPkcs11("original");
        TestApplication.done(process.at()
                .ask(process.call(), new HsmRequest.CopyObject(session, original, Template.of(labelled("copy")))));

        assertSeenAtOnce(
                KeySelector.name("copy"),
                () -> owner().states().set(owner().find(original), KeyState.SUSPENDED, "test"),
                key -> key.state() == KeyState.SUSPENDED);
    }

    @Test
    void seesANamesakeThatPkcs11CreatesOrRenames() {
        cache(() -> cached(WEB));
        ObjectHandle second = generateThroughPkcs11("web");
        assertRefused(() -> cached(WEB), ProblemKind.AMBIGUOUS_NAME, "several");

        relabel(second, "other");
        cache(() -> cached(WEB));
        relabel(second, "web");
        assertRefused(() -> cached(WEB), ProblemKind.AMBIGUOUS_NAME, "several");
        assertBystanderIsStillCached();
    }

    @Test
    void seesANamesakeInAnotherCase() {
        Runnable lookUp = () -> shop().ignoringCase().operations().key("web");
        cache(lookUp);

        generateThroughPkcs11("Web");

        assertRefused(lookUp, ProblemKind.AMBIGUOUS_NAME, "several");
    }

    @Test
    void findsEveryObjectOfASearchHoweverManyHaveTheName() {
        useBystander();
        for (int count = 1; count <= 36; count++) {
            generateThroughPkcs11("same");

            assertThat(new ManagedObjects(shop()).lookUp("same", it -> it, _ -> true))
                    .hasSize(count);
        }
    }

    @Test
    void seesThatADateHasPassed() {
        long soon = owner().time().millis() + 1_000;
        owner().edit(web, List.of(new KeyEdit.Expires(soon)));
        useBystander();

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> cached(WEB).state() == KeyState.RESTRICTED);
    }

    @Test
    void opensAnotherSessionAfterAnOperatorHasClosedItsOwn() {
        cache(() -> {});
        SessionHandle resident = shop().token().session();

        Refusal.valueOf(cluster.admin("n1").evictSession(resident, token.request(), deadline()));

        useBystander();
        assertThat(shop().token().session()).isNotEqualTo(resident);
    }

    @Test
    void keepsItsNamesUnderANewLeaderAndSeesWhatThatChanges() {
        cache(() -> cached(WEB));

        cluster.consensus().lead("n3");

        assertSeenAtOnce(WEB, () -> owner().states().setHold(web, KeyHold.APPLICATION, true), Key::isDisabled);
    }

    @Test
    void hasRoomFor100000SecretKeysOfOneApplicationInAHeapOf2Gigabytes() {
        token.generate("one-of-many-keys", "aes");
        cache(() -> {});
        long heap = usedBytes(Budget.CACHES);
        long locked = usedBytes(Budget.LOCKED);

        cache(() -> cached(KeySelector.name("one-of-many-keys")));

        long heapBytes = 2_000L << 20;
        assertThat(100_000 * (usedBytes(Budget.CACHES) - heap)).isBetween(1L, Budget.CACHES.bytesAt(heapBytes) * 3 / 4);
        assertThat(100_000 * (usedBytes(Budget.LOCKED) - locked))
                .isBetween(1L, Budget.LOCKED.bytesAt(heapBytes) * 3 / 4);
    }

    private long usedBytes(Budget budget) {
        return cluster.memory("n2").reports().stream()
                .filter(it -> it.budget() == budget)
                .mapToLong(it -> it.use().usedBytes())
                .sum();
    }

    private static Attributes labelled(String label) {
        return Attributes.builder().put(AttributeType.LABEL, Octets.utf8(label)).build();
    }

    private void relabel(ObjectHandle object, String label) {
        TestApplication.done(process.at()
                .ask(process.call(), new HsmRequest.SetAttributes(session, object, Template.of(labelled(label)))));
    }

    private ObjectHandle generateThroughPkcs11(String label) {
        Attributes template = labelled(label).toBuilder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32)
                .build();
        return TestApplication.done(process.at()
                .ask(
                        process.call(),
                        new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(template))));
    }
}
