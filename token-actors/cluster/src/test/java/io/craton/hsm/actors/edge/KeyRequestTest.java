package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests about whole keys, and what the searches of applications find after them. */
@ExtendWith(FakeCluster.Shared.class)
class KeyRequestTest {
    private static final long DAY = TimeUnit.DAYS.toMillis(1);

    private final FakeCluster cluster;
    private final StateFixture keys;
    private final TestApplication app;
    private final SessionHandle session;

    KeyRequestTest(FakeCluster cluster) {
        this.cluster = cluster;
        SlotId slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        this.keys = new StateFixture(cluster, slot);
        this.app = keys.app;
        this.session = keys.session;
    }

    @AfterEach
    void resetClocks() {
        cluster.moveAllClocks(Duration.ZERO);
    }

    @Test
    void findsThePreviousVersionByTheNameAndItsIdAndTheCurrentOneFirst() {
        Key first = pair("www");
        Attributes stored = privateKeys()
                .put(AttributeType.LABEL, text("www"))
                .put(AttributeType.ID, first.current().id())
                .build();
        assertThat(List.of(find(stored), find(stored)))
                .containsOnly(List.of(first.main().handle()));

        Key rotated = rotate(first, DAY);

        assertThat(find(stored)).containsExactly(first.main().handle());
        assertThat(find(privateKeys().put(AttributeType.LABEL, text("www")).build()))
                .containsExactly(rotated.main().handle());
        assertThat(find(privateKeys().build()))
                .containsExactly(rotated.main().handle(), first.main().handle());
    }

    @Test
    void returnsTheCurrentVersionsFirstAcrossPages() {
        Key first = pair("www");
        Key second = rotate(first, DAY);
        Key other = pair("mail");
        Key third = rotate(second, DAY);
        List<ObjectHandle> expected = Stream.of(other, third, first, second)
                .map(it -> it.main().handle())
                .toList();

        assertThat(oneByOne(_ -> {})).isEqualTo(expected);
        restrict("class=private-key allow=use,destroy");
        assertThat(find(privateKeys().build())).isEqualTo(expected);
        assertThat(oneByOne(it -> keys.ask(new HsmRequest.DestroyObject(session, it))))
                .as("while the results are destroyed")
                .isEqualTo(expected);
        assertThat(oneByOne(it -> done(keys.ask(new HsmRequest.DestroyObject(session, it)))))
                .as("a current version goes after the others")
                .containsExactly(third.main().handle());
    }

    private List<ObjectHandle> oneByOne(Consumer<ObjectHandle> action) {
        List<ObjectHandle> found = new ArrayList<>();
        FoundObjects page = FoundObjects.at(List.of(), false);
        while (!page.isLast()) {
            page = done(keys.ask(new HsmRequest.FindObjects(
                    session, Template.of(privateKeys().build()), page.reached(), 1)));
            page.handles().forEach(action.andThen(found::add));
        }
        return found;
    }

    @Test
    void givesASecretTokenKeyAnIdThatStillFindsItAfterARotation() {
        ObjectHandle first = aes(Attributes.builder().put(AttributeType.TOKEN, true));
        Attributes stored = Attributes.builder()
                .put(AttributeType.LABEL, text("seal"))
                .put(AttributeType.ID, id(first))
                .build();

        done(keys.ask(new KeyRequest.Rotate(session, first, 1, DAY, Staging.NEVER)));

        assertThat(find(stored)).containsExactly(first);
    }

    @Test
    void givesNoIdToSessionKeysKeyPairsOrKeysThatAskForAnEmptyOne() {
        Attributes onToken = Attributes.builder().put(AttributeType.TOKEN, true).build();
        Attributes curve = onToken.toBuilder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        KeyPairHandles pair = done(keys.ask(new HsmRequest.GenerateKeyPair(
                session, Mechanism.EC_KEY_PAIR_GEN, Template.of(curve), Template.of(onToken))));
        ObjectHandle inSession = aes(Attributes.builder());
        ObjectHandle explicit = aes(onToken.toBuilder().put(AttributeType.ID, Octets.EMPTY));

        assertThat(Stream.of(pair.publicKey(), pair.privateKey(), inSession, explicit))
                .allMatch(key -> id(key).isEmpty());
        assertThat(id(done(keys.ask(new HsmRequest.CopyObject(session, inSession, Template.of(onToken)))))
                        .length())
                .as("a copy on the token")
                .isEqualTo(16);
    }

    private ObjectHandle aes(Attributes.Builder template) {
        template.put(AttributeType.LABEL, text("seal")).put(AttributeType.VALUE_LEN, 32);
        return done(
                keys.ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(template.build()))));
    }

    private Octets id(ObjectHandle key) {
        return done(keys.ask(new HsmRequest.GetPublicAttributes(session, key)))
                .bytes(AttributeType.ID)
                .orElseThrow();
    }

    @Test
    void hidesTheCertificateOfAReplacedVersionFromApplicationsWhenItsOverlapEnds() {
        Key first = pair("www");
        ObjectHandle former = certify(first);
        Attributes certificates = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.SUBJECT, Octets.ofHex("3000"))
                .build();
        ObjectHandle current = certify(rotate(first, DAY));
        for (int i = 0; i < 3; i++) {
            assertThat(find(certificates)).containsExactly(current, former);
        }

        cluster.moveAllClocks(Duration.ofDays(2));

        assertThat(find(certificates)).containsExactly(current);
        app.actAs(Principal.operator("alice"));
        assertThat(find(certificates)).containsExactly(current, former);
    }

    @Test
    void listsOnlyTheCertificateOfTheCurrentVersionForApplications() {
        Key first = pair("www");
        ObjectHandle former = certify(first);
        Attributes list = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(ObjectClass.CERTIFICATE)
                .build();
        assertThat(List.of(find(list), find(list))).containsOnly(List.of(former));

        ObjectHandle current = certify(rotate(first, DAY));

        assertThat(List.of(find(list), find(list))).containsOnly(List.of(current));
        assertThat(find(list.toBuilder()
                        .put(AttributeType.ID, first.current().id())
                        .build()))
                .containsExactly(former);
        app.actAs(Principal.operator("alice"));
        assertThat(find(list)).containsExactly(current, former);
    }

    @Test
    void givesARenewedCertificateTheNamesOfTheKeyAndRemovesTheFormerOne() {
        Key key = pair("www");
        certify(key);

        ObjectHandle renewed = certify(key);

        assertThat(find(Attributes.builder()
                        .put(ObjectClass.CERTIFICATE)
                        .put(AttributeType.ID, key.current().id())
                        .build()))
                .containsExactly(renewed);
        assertThat(key(key).current().certificates())
                .extracting(Key.Part::label)
                .containsExactly(text("www"));
    }

    @Test
    void createsOnlyOneOfSeveralKeysThatAskForTheSameFreeName() {
        List<Call> calls = Stream.generate(app::call)
                .limit(8)
                .map(it -> new Call(it.principal(), it.application(), it.sequence(), 0, it.deadlineNanos(), 0))
                .toList();

        List<Outcome<KeyPairHandles>> outcomes = calls.stream()
                .gather(Gatherers.mapConcurrent(calls.size(), call -> generate(call, "www")))
                .toList();

        assertThat(outcomes).filteredOn(Outcome::isDone).hasSize(1);
        assertThat(outcomes)
                .filteredOn(it -> it.isRefused(KeyRefusal.NAME_TAKEN))
                .hasSize(7);
    }

    @Test
    void rotatesOnceWhenTheRequestIsRepeatedOnAnotherNode() {
        Key first = pair("www");
        KeyRequest.Rotate request = new KeyRequest.Rotate(session, first.selected(), 1, DAY, Staging.NEVER);
        Call call = app.call();
        KeyChangeResult rotated = done(app.at().ask(call, request));

        app.moveTo("n3");

        assertThat(done(app.at().ask(app.again(call), request)).objects()).isEqualTo(rotated.objects());
        assertThat(keys.ask(request).isDone()).isFalse();
        assertThat(key(first).versions()).hasSize(2);
    }

    @Test
    void letsAGrantOnTheNameCoverEveryVersionOfASecret() {
        ObjectHandle first = app.create(session, TestApplication.data("db", true, true));
        KeyRequest.AddVersion request = new KeyRequest.AddVersion(
                session, first, 1, 0, Staging.IF_NEEDED, List.of(TestApplication.data("second", true, true)));
        restrict("label=db allow=create,export");
        Call denied = app.call();
        assertThat(app.at().ask(denied, request))
                .isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED, Denial.LIFECYCLE_NOT_GRANTED));
        restrict("label=db allow=create,export,lifecycle");

        Key secret = done(keys.ask(request)).key().orElseThrow();

        assertThat(secret.handles().stream()
                        .map(it -> done(keys.ask(new HsmRequest.GetPublicAttributes(session, it)))
                                .bytes(AttributeType.VALUE)
                                .orElseThrow()))
                .containsExactly(text("value of db"), text("value of second"));
    }

    @Test
    void refusesEveryRequestOfAnApplicationWithoutASession() {
        Key key = pair("www");
        KeyScope slot = KeyScope.of(keys.slot);

        assertThat(List.<KeyRequest<?>>of(
                        new KeyRequest.Find(slot, KeySelector.name("www")),
                        new KeyRequest.Change(
                                slot, key.selected(), new KeyChange.SetState(KeyState.SUSPENDED, "test", 0)),
                        new KeyRequest.Change(KeyScope.of(session), key.selected(), new KeyChange.DestroyIfDue()),
                        new KeyRequest.RotateIfDue(keys.slot, key.selected()),
                        new KeyRequest.StatefulSigning(keys.slot, Optional.of(true))))
                .allSatisfy(request -> TestApplication.assertRefused(keys.ask(request), Fault.ACTION_PROHIBITED));
        assertThat(keys.asOperator(new KeyRequest.Change(slot, key.selected(), new KeyChange.Destroy(true))))
                .isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED, Denial.LIFECYCLE_NOT_GRANTED));
    }

    @Test
    void carriesOutADeletionThatAnotherLeaderHasScheduled() {
        cluster.consensus().lead("n1");
        Key key = rotate(pair("www"), DAY);
        done(keys.ask(new KeyRequest.Change(
                KeyScope.of(session), key.selected(), new KeyChange.ScheduleDeletion(DAY, false))));
        app.logout(session);

        cluster.consensus().lead("n3");
        KeyRequest.Change destroy =
                new KeyRequest.Change(KeyScope.of(keys.slot), key.selected(), new KeyChange.DestroyIfDue());
        assertThat(asNode(new KeyRequest.ListDue(keys.slot, HandleIndex.Entry.START))
                        .map(DueKeys::due))
                .isEqualTo(Outcome.done(List.of()));
        assertThat(asNode(destroy).isDone()).isFalse();

        cluster.moveAllClocks(Duration.ofDays(2));
        cluster.consensus().lead("n1");
        assertThat(done(asNode(new KeyRequest.ListDue(keys.slot, HandleIndex.Entry.START)))
                        .due())
                .singleElement()
                .matches(DueKeys.Due::isDeletion);
        assertThat(done(asNode(destroy)).objects())
                .as("oldest first, which a restore relies on")
                .containsExactlyElementsOf(key.handles());
        assertThat(done(asNode(new KeyRequest.ListDue(keys.slot, HandleIndex.Entry.START)))
                        .due())
                .isEmpty();
    }

    private <R> Outcome<R> asNode(KeyRequest<R> request) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        return app.at().ask(Call.withoutSession(Principal.NODE, deadline), request);
    }

    private void restrict(String grant) {
        app.restrict("web", new AccessPolicy(List.of(Grant.parse("slot=all " + grant)), Rates.UNLIMITED));
    }

    private Outcome<KeyPairHandles> generate(Call call, String name) {
        Attributes common = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, text(name))
                .build();
        Attributes publicKey = common.toBuilder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();

        return app.at()
                .ask(
                        call,
                        new HsmRequest.GenerateKeyPair(
                                        session, Mechanism.EC_KEY_PAIR_GEN, Template.of(publicKey), Template.of(common))
                                .asKey(KeyCreation.DEFAULT));
    }

    private Key pair(String name) {
        done(generate(app.call(), name));
        Key key = done(keys.ask(new KeyRequest.Find(KeyScope.of(session), KeySelector.name(name))));
        assertThat(key.current().id().isEmpty()).isFalse();
        assertThat(key.current().parts())
                .hasSize(2)
                .allMatch(part ->
                        part.bytes(AttributeType.ID).equals(key.current().id()));
        return key;
    }

    private Key key(Key known) {
        return done(keys.ask(new KeyRequest.Find(KeyScope.of(session), new KeySelector.WithHandle(known.selected()))));
    }

    private Key rotate(Key key, long overlapMillis) {
        return done(keys.ask(new KeyRequest.Rotate(
                        session, key.selected(), key.current().number(), overlapMillis, Staging.NEVER)))
                .key()
                .orElseThrow();
    }

    private ObjectHandle certify(Key key) {
        Attributes certificate = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.CERTIFICATE_TYPE, 0)
                .put(AttributeType.PUBLIC_KEY_INFO, key.main().bytes(AttributeType.PUBLIC_KEY_INFO))
                .put(AttributeType.SUBJECT, Octets.ofHex("3000"))
                .put(AttributeType.VALUE, Octets.ofHex("3000"))
                .build();
        return done(keys.ask(new KeyRequest.ReplaceCertificates(
                        KeyScope.of(session), KeyTarget.of(key), List.of(Template.of(certificate)), List.of())))
                .objects()
                .getFirst();
    }

    private static Attributes.Builder privateKeys() {
        return Attributes.builder().put(ObjectClass.PRIVATE_KEY);
    }

    private List<ObjectHandle> find(Attributes wanted) {
        return done(keys.ask(new HsmRequest.FindObjects(session, Template.of(wanted), FoundObjects.START, 256)))
                .handles();
    }
}
