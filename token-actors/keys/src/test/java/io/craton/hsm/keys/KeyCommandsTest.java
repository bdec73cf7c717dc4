package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.secret.SecretVersion;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The leader finds the key, makes all steps of a change or none, and answers with what that change has left. */
@ExtendWith(FakeCluster.Shared.class)
class KeyCommandsTest {
    private static final KeyChange DISABLE = new KeyChange.SetHold(KeyHold.APPLICATION, true);
    private static final int WRITERS = 40;

    private final UnattendedToken token;
    private final KeyService keys;

    KeyCommandsTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
        keys = token.at("n2");
    }

    @AfterEach
    void closeSessions() {
        token.close();
    }

    private static KeyTarget named(String name) {
        return KeyTarget.of(KeySelector.name(name), KindOfKey.KEY);
    }

    private static KeyChange describe(String text) {
        return new KeyChange.Edit(List.of(new KeyEdit.Description(text)), false);
    }

    private static VersionedSecrets.Written put(KeyService service, String value) {
        return service.secrets().put("s", OptionalInt.empty(), Octets.wrap(utf8(value)));
    }

    private static Key createDisabled(KeyService service) {
        KeySpec spec = KeySpec.named("aes-256");
        Template template = Template.of(spec.template("k", KeyProperties.DEFAULT, ObjectClass.SECRET_KEY));
        return service.token()
                .createKey(
                        "k",
                        KeyCreation.DEFAULT.followedBy(List.of(DISABLE)),
                        new HsmRequest.GenerateKey(service.token().asUser(), spec.mechanism(), template));
    }

    private <T> List<T> atOnce(IntFunction<T> request) throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<T>> requests = IntStream.range(0, WRITERS)
                    .<Callable<T>>mapToObj(number -> () -> request.apply(number))
                    .toList();
            return threads.invokeAll(requests).stream().map(Future::resultNow).toList();
        }
    }

    @Test
    void destroysNoneOfSeveralObjectsIfOneIsRefused() {
        List<TokenObject> objects = Stream.of("app-a", "other", "app-b")
                .map(name -> TokenObject.of(token.generate(name, "aes").main()))
                .toList();
        KeyService limited = token.at("n2", "app", "label=app-* allow=use,destroy");

        assertThatExceptionOfType(Refusal.class).isThrownBy(() -> limited.destroyObjects(objects));
        assertThat(keys.list("").keys()).hasSize(3);

        limited.destroyObjects(List.of(objects.getFirst(), objects.getLast()));
        assertThat(keys.list("").keys()).map(Key::name).containsExactly("other");
    }

    @Test
    void aRefusedStepDropsTheEarlierOnes() {
        token.generate("k", "aes-256", KeyPurpose.ENCRYPT);
        KeyService mayOnlyDisable = token.at("n2", "guard", "keys=all allow=lifecycle");

        assertRefused(
                () -> mayOnlyDisable.change(named("k"), new KeyChange.All(DISABLE, new KeyChange.Destroy(true))),
                ProblemKind.NOT_ALLOWED,
                "needs destroy");

        assertThat(keys.find(KeySelector.name("k")).isDisabled()).isFalse();
    }

    @Test
    void aStepSeesTheEarlierOnes() {
        token.generate("k", "aes-256", KeyPurpose.ENCRYPT);
        KeyChange protect = new KeyChange.Edit(List.of(new KeyEdit.DeletionProtection(true)), false);

        assertRefused(
                () -> keys.change(named("k"), new KeyChange.All(protect, new KeyChange.Destroy(true))),
                ProblemKind.CONFLICT,
                "Deletion is not allowed");
    }

    @Test
    void theLabelOfAVersionAndTheNameOfASecretAreNoNamesOfKeys() {
        keys.rotation()
                .rotate(token.generate("k", "aes-256", KeyPurpose.ENCRYPT), Overlap.of(Duration.ZERO), Staging.NEVER);
        put(keys, "value");

        assertThat(keys.changeIfPresent(named("k.v1"), new KeyChange.Destroy(true)))
                .isEmpty();
        assertThat(keys.changeIfPresent(named("s"), new KeyChange.Destroy(true)))
                .isEmpty();
        assertThat(keys.find(KeySelector.name("k")).versions()).hasSize(2);
        assertThat(keys.secrets().lookUp("s")).isPresent();
    }

    @Test
    void aKeyThatCannotGetItsRestrictionIsNotCreated() {
        KeyService mayOnlyCreate = token.at("n2", "maker", "keys=all allow=create");

        assertRefused(() -> createDisabled(mayOnlyCreate), ProblemKind.NOT_ALLOWED, "needs lifecycle");

        assertThat(keys.lookUp(KeySelector.name("k"))).isEmpty();
        assertThat(createDisabled(keys).isDisabled()).isTrue();
    }

    @Test
    void eachOfSimultaneousEditsIsAnsweredWithItsOwnText() throws InterruptedException {
        token.generate("k", "aes-256", KeyPurpose.ENCRYPT);

        List<String> answers = atOnce(number ->
                token.at("n2").changed(named("k"), describe("text " + number)).description());

        assertThat(answers)
                .isEqualTo(IntStream.range(0, WRITERS)
                        .mapToObj(number -> "text " + number)
                        .toList());
    }

    @Test
    void simultaneousWritesGetAVersionEachAlthoughOnlyTheLastIsKept() throws InterruptedException {
        keys.secrets().configureDefaults(List.of(new KeyEdit.KeptVersions(1)));

        List<Integer> versions = atOnce(
                number -> put(token.at("n2"), "value " + number).version().number());

        assertThat(versions)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, WRITERS).boxed().toList());
        assertThat(keys.find(KeySelector.secret("s")).versions())
                .map(Key.Version::number)
                .containsExactly(WRITERS);
    }

    @Test
    void versionsThatAWriteHasDestroyedStayAwayWhenMoreAreKept() {
        keys.secrets().configure("s", List.of(new KeyEdit.KeptVersions(2)), List.of());
        IntStream.range(0, 5).forEach(number -> put(keys, "value " + number));

        keys.secrets().configure("s", List.of(new KeyEdit.KeptVersions(20)), List.of());

        assertThat(put(keys, "another").secret().versions(KeyConstraints.NONE))
                .map(SecretVersion::number)
                .containsExactly(4, 5, 6);
    }

    @Test
    void versionsAreDestroyedTogetherOrNotAtAll() {
        IntStream.range(0, 3).forEach(number -> put(keys, "value " + number));
        KeyService mayNotReplace = token.at("n2", "cleaner", "keys=all allow=destroy");

        assertRefused(
                () -> mayNotReplace.secrets().destroy("s", List.of(1, 3)), ProblemKind.NOT_ALLOWED, "needs create");
        mayNotReplace.secrets().destroy("s", List.of(2, 9));

        assertThat(keys.find(KeySelector.secret("s")).versions())
                .map(Key.Version::number)
                .containsExactly(1, 3);
    }
}
