package io.craton.hsm.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenAccess;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The key service as an adapter for applications uses it. */
class KeyServiceTest {
    private static final SlotId SLOT = new SlotId(0);

    private final InMemoryNode node = InMemoryNode.blank();
    private final HsmService hsm = node.service();
    private final KeyService keys;

    KeyServiceTest() {
        node.initialize(SLOT, "demo");
        keys = as("owner", "slot=0 keys=all allow=use,export,create,destroy,lifecycle");
    }

    @Test
    void makesOneSecretOfTwoSpellings() {
        KeyService other = as("other", "slot=0 keys=all allow=create").ignoringCase();
        other.secrets().create("Db-Password", Octets.ofHex("01"));

        VersionedSecrets.Written written =
                keys.ignoringCase().secrets().put("db-password", OptionalInt.empty(), Octets.ofHex("02"));

        assertThat(written.secret().key().name()).isEqualTo("Db-Password");
        assertThat(written.version().number()).isEqualTo(2);
    }

    @Test
    void reportsANameThatPkcs11ApplicationsHaveUsedTwiceAsAmbiguous() {
        Key first = keys.generate("data", KeySpec.named("aes"), KeyProperties.DEFAULT);
        Attributes twin = KeySpec.named("aes").template("data", KeyProperties.DEFAULT, ObjectClass.SECRET_KEY);
        ObjectHandle second = keys.token()
                .inSession(session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(twin)));

        Refusal refusal = refusal(() -> keys.find(KeySelector.name("data")));

        assertThat(refusal.kind()).isEqualTo(ProblemKind.AMBIGUOUS_NAME);
        assertThat(refusal.getMessage())
                .contains(KeyWording.handle(first.selected()) + " for", KeyWording.handle(second) + " for");
        assertThat(keys.find(new KeySelector.WithHandle(second)).name()).isEqualTo("data");
    }

    @Test
    void createsAKeyAndRotatesAVersionOnlyOnceWhenARequestIsRepeated() {
        Key key = keys.generate("data", KeySpec.named("aes"), KeyProperties.DEFAULT);
        keys.rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER);

        assertThat(refusal(() -> keys.generate("data", KeySpec.named("aes"), KeyProperties.DEFAULT))
                        .kind())
                .isEqualTo(ProblemKind.NAME_TAKEN);
        assertThat(refusal(() -> keys.rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER))
                        .kind())
                .isEqualTo(ProblemKind.CONFLICT);
        assertThat(keys.find(KeySelector.name("data")).versions()).hasSize(2);
    }

    @Test
    void importsAKeyPairAndAddsAVersionWithTheSameUsage() throws GeneralSecurityException {
        KeyPair next = KeyPairGenerator.getInstance("EC").generateKeyPair();
        KeyProperties derives = KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.DERIVE));
        try (SuppliedKey first = pkcs8(KeyPairGenerator.getInstance("EC").generateKeyPair());
                SuppliedKey second = pkcs8(next)) {
            keys.rotation()
                    .addVersion(
                            keys.importKey("ecdh", first, derives), second, Overlap.of(Duration.ZERO), Staging.NEVER);
        }

        Key.Version current = keys.find(KeySelector.name("ecdh")).current();
        KeyDescription facts = new KeyDescription(current);
        assertThat(current.number()).isEqualTo(2);
        assertThat(facts.kind()).isEqualTo("key-pair");
        assertThat(facts.usages()).containsExactly("derive");
        assertThat(facts.main().publicKey().toByteArray())
                .isEqualTo(next.getPublic().getEncoded());
    }

    @Test
    void addsOnlyVersionsOfTheSameType() {
        Key key = keys.generate("data", KeySpec.named("aes"), KeyProperties.DEFAULT);
        try (SuppliedKey aes =
                        SuppliedKey.ofSecretKey(KeyType.AES, hsm.secrets().take(new byte[32]));
                SuppliedKey other =
                        SuppliedKey.ofSecretKey(KeyType.HKDF, hsm.secrets().take(new byte[32]))) {
            refusal(() -> keys.rotation().addVersion(key, other, Overlap.of(Duration.ZERO), Staging.NEVER));

            assertThat(keys.rotation()
                            .addVersion(key, aes, Overlap.of(Duration.ZERO), Staging.NEVER)
                            .versions())
                    .hasSize(2);
        }
    }

    @Test
    void keepsTheVersionsOfASecret() {
        VersionedSecrets secrets = keys.secrets();
        Key first = secrets.create("db/password", Octets.utf8("one"));

        Key second = secrets.addVersion(first, Octets.utf8("two"));

        assertThat(second.versions().stream().map(secrets::read))
                .containsExactly(Octets.utf8("one"), Octets.utf8("two"));
        assertThat(refusal(() -> secrets.addVersion(first, Octets.utf8("lost update")))
                        .kind())
                .isEqualTo(ProblemKind.CONFLICT);
        assertThat(keys.list("db/").keys()).extracting(Key::name).containsExactly("db/password");
        keys.destroy(second, true);
        assertThat(keys.lookUp(KeySelector.name("db/password"))).isEmpty();
    }

    @Test
    void appliesTheGrantsOfItsPrincipal() {
        keys.generate("hidden", KeySpec.named("aes"), KeyProperties.DEFAULT);
        keys.generate("shop-data", KeySpec.named("aes"), KeyProperties.DEFAULT);
        keys.secrets().create("shop-password", Octets.utf8("one"));
        KeyService shop = as("shop", "slot=0 label=shop-* allow=use");
        Key key = shop.find(KeySelector.name("shop-data"));

        assertThat(shop.lookUp(KeySelector.name("hidden"))).isEmpty();
        assertThat(shop.list("").keys()).extracting(Key::name).doesNotContain("hidden");
        refusal(() -> shop.rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER));
        refusal(() -> shop.states().set(key, KeyState.SUSPENDED, "test"));
        refusal(() -> shop.scheduleDeletion(key, Duration.ofDays(7)));
        refusal(() -> shop.destroy(key, true));
        refusal(() ->
                shop.secrets().read(shop.find(KeySelector.name("shop-password")).current()));
    }

    private SuppliedKey pkcs8(KeyPair pair) {
        return SuppliedKey.ofPkcs8(pair.getPrivate().getEncoded(), hsm.secrets());
    }

    private static Refusal refusal(Runnable request) {
        Refusal refusal = catchThrowableOfType(Refusal.class, request::run);
        assertThat(refusal).isNotNull();
        return refusal;
    }

    @Test
    void endsAScanAfterOnePageIfItsTimeIsOver() {
        Call expired = new Call(
                Principal.application("late", keys.token().policy()),
                hsm.admit(new Peer.Named("late", "test")).application(),
                1,
                1,
                System.nanoTime(),
                0);
        TokenAccess late = new TokenAccess(hsm, new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(SLOT);
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return request.apply(expired);
            }
        });
        Function<ObjectHandle, ObjectPage> emptyPages =
                after -> new ObjectPage(List.of(), new ObjectHandle(after.value() + 2), after.value() == 8);

        assertThat(late.scan(FoundObjects.START, emptyPages, _ -> true)
                        .reached()
                        .value())
                .isEqualTo(2);
        assertThat(keys.token().scan(FoundObjects.START, emptyPages, _ -> true).isLast())
                .isTrue();
    }

    private KeyService as(String name, String grant) {
        Principal principal =
                Principal.application(name, new AccessPolicy(List.of(Grant.parse(grant)), Rates.UNLIMITED));
        ApplicationId id = hsm.admit(new Peer.Named(name, "test")).application();
        AtomicLong sequence = new AtomicLong();
        Supplier<Call> calls = () -> new Call(
                principal,
                id,
                sequence.incrementAndGet(),
                sequence.get(),
                System.nanoTime() + TimeUnit.MINUTES.toNanos(1),
                0);
        SessionHandle session = Refusal.valueOf(hsm.ask(calls.get(), new HsmRequest.OpenSession(SLOT, true)));
        Secret pin = hsm.secrets().take("1234".getBytes(StandardCharsets.UTF_8));
        Refusal.valueOf(hsm.ask(calls.get(), new HsmRequest.Login(session, Role.USER, pin)));
        return new KeyService(hsm, node.admin().time(), new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(session);
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return request.apply(calls.get());
            }
        });
    }
}
