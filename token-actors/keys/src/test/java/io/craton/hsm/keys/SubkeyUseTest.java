package io.craton.hsm.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.session.ResidentSessions;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** Subkeys obey the rules of their key, and no other request reaches them. */
class SubkeyUseTest {
    private static final SlotId SLOT = new SlotId(0);
    private static final byte[] NONE = {};
    private static final byte[] MESSAGE = utf8("a message");
    private static final byte[] CONTEXT = utf8("tenant 7");
    private static final MechanismChoice HMAC = new MechanismChoice(Algorithm.HMAC, Hash.SHA_256);
    private static final KeyProperties DERIVED = KeyProperties.DEFAULT.withDerivation(KeyDerivation.CONTEXT);
    private static final KeyProperties READABLE = KeyProperties.DEFAULT.withExposure(KeyProperties.Exposure.READABLE);
    private static final MechanismParameters GCM =
            new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128);

    private final InMemoryNode node = InMemoryNode.blank();
    private final HsmService hsm = node.service();
    private final ResidentSessions sessions = new ResidentSessions(hsm, 4);
    private final KeyService keys;
    private final KeyOperations inContext;

    SubkeyUseTest() {
        node.initialize(SLOT, "demo");
        RequestId request = new RequestId(hsm.admit(new Peer.Operator("anne")).application(), 1);
        try (Secret pin = hsm.secrets().take(utf8("1234"))) {
            TokenManager.UserPinProof proof = new TokenManager.UserPinProof(
                    request, node.token(SLOT).view().serial(), pin);
            Refusal.valueOf(node.admin().tokenManager().setUnattended(SLOT, proof, true, deadline()));
        }
        keys = as("owner", "use,create,destroy,lifecycle,export");
        inContext = keys.operations().withContext(CONTEXT);
    }

    @Test
    void refusesEveryUseOfTheValueOfADerivedKey() {
        KeyProperties everything = DERIVED.withPurposes(Set.of(KeyPurpose.ENCRYPT, KeyPurpose.DERIVE));
        ObjectHandle key = generate("rows", "aes", everything).main().handle();
        ObjectHandle copy = keys.token().inSession(it -> new HsmRequest.CopyObject(it, key, sessionObject()));
        OperationSpec hashing =
                new OperationSpec(Mechanism.SHA256, MechanismParameters.None.NONE, OperationSpec.NO_KEY);
        for (ObjectHandle handle : List.of(key, copy)) {
            OperationSpec direct = new OperationSpec(Mechanism.AES_GCM, GCM, handle);
            OperationSpec derivation =
                    new OperationSpec(Mechanism.SHA256_KEY_DERIVATION, MechanismParameters.None.NONE, handle);
            assertNotPermitted(it -> new HsmRequest.Encrypt(it, direct, Slice.of(MESSAGE)));
            assertNotPermitted(it -> new HsmRequest.DeriveKey(it, derivation, sessionObject()));
            keys.token().inSession(it -> new HsmRequest.BeginOperation(it, handle.value(), Operation.DIGEST, hashing));
            assertNotPermitted(it -> new HsmRequest.DigestKey(it, handle.value(), handle));
        }
    }

    @Test
    void refusesAContextForOtherKeysAndForOperationsInParts() {
        MechanismParameters derived = new MechanismParameters.Derived(Octets.copyOf(CONTEXT), GCM);
        OperationSpec plain = new OperationSpec(
                Mechanism.AES_GCM,
                derived,
                generate("plain", "aes", KeyProperties.DEFAULT).main().handle());
        OperationSpec rows = new OperationSpec(
                Mechanism.AES_GCM,
                derived,
                generate("rows", "aes", DERIVED).main().handle());

        assertNotPermitted(it -> new HsmRequest.Encrypt(it, plain, Slice.of(MESSAGE)));
        assertThatThrownBy(() ->
                        keys.token().inSession(it -> new HsmRequest.BeginOperation(it, 1, Operation.ENCRYPT, rows)))
                .hasMessageContaining(Fault.MECHANISM_PARAM_INVALID.name());
    }

    @Test
    void appliesTheGrantsAndTheStateOfTheKeyToItsSubkeys() {
        Key key = generate("rows", "chacha20", DERIVED);
        byte[] ciphertext = inContext.encrypt("rows", MESSAGE, NONE).value().toByteArray();
        KeyOperations writer = as("writer", "encrypt").operations();

        assertThat(writer.withContext(CONTEXT).encrypt("rows", MESSAGE, NONE).version())
                .isEqualTo(1);
        assertThatThrownBy(() -> writer.withContext(CONTEXT).decrypt("rows", 1, ciphertext, NONE))
                .hasMessageContaining("decrypt");
        assertThatThrownBy(() -> writer.using(HMAC).mac("rows", MESSAGE)).hasMessageContaining("sign");

        keys.states().set(key, KeyState.SUSPENDED, "test");
        assertThatThrownBy(() -> inContext.encrypt("rows", MESSAGE, NONE)).hasMessageContaining("is suspended");
        assertThatThrownBy(() -> keys.operations().using(HMAC).mac("rows", MESSAGE))
                .hasMessageContaining("is suspended");
        assertThat(inContext.decrypt("rows", 1, ciphertext, NONE)).isEqualTo(MESSAGE);
    }

    @Test
    void countsEachOperationOnceAgainstTheLimitsOfTheKey() {
        TokenObject key = TokenObject.of(generate("rows", "aes", DERIVED.withDerivation(KeyDerivation.CONVERGENT))
                .main());
        Optional<Long> none = Optional.empty();
        for (LimitedOperation operation : List.of(LimitedOperation.ENCRYPT, LimitedOperation.SIGN)) {
            keys.limits().apply(key, new LimitChange.SetLimits(operation, Optional.of(2L), none, none, none));
        }
        for (String context : List.of("first", "second")) {
            keys.operations().withContext(utf8(context)).encrypt("rows", MESSAGE, NONE);
            keys.operations().using(HMAC).mac("rows", MESSAGE);
        }

        assertThatThrownBy(() -> inContext.encrypt("rows", MESSAGE, NONE)).hasMessageContaining("usage limit");
        assertThatThrownBy(() -> keys.operations().using(HMAC).mac("rows", MESSAGE))
                .hasMessageContaining("usage limit");
    }

    @Test
    void computesHmacsWithTheHmacKeyThatAReadableKeyShows() throws GeneralSecurityException {
        for (String type : List.of("aes", "chacha20", "ec", "ed25519", "rsa-2048", "ml-dsa-44")) {
            byte[] hmacKey = hmacKey(generate(type, type, READABLE));
            byte[] mac =
                    keys.operations().using(HMAC).mac(type, MESSAGE).value().toByteArray();

            assertThat(mac).as(type).isEqualTo(hmac(hmacKey));
            assertThat(keys.operations().using(HMAC).verifyMac(type, 1, MESSAGE, mac))
                    .isTrue();
        }
        assertThat(read(generate("sensitive", "aes", KeyProperties.DEFAULT)))
                .isInstanceOf(AttributeAnswer.Sensitive.class);
    }

    @Test
    void computesTheHmacKeyAsADigestThatTheTokenRefusesForAnUnreadableKey() throws GeneralSecurityException {
        byte[] label = Arrays.copyOf(utf8("Craton HSM HMAC key"), 128);
        try (SuppliedKey zeros =
                SuppliedKey.ofSecretKey(KeyType.AES, hsm.secrets().take(new byte[32]))) {
            byte[] digest = MessageDigest.getInstance("SHA-512").digest(Arrays.copyOf(label, 128 + 32));
            assertThat(hmacKey(keys.importKey("known", zeros, READABLE))).isEqualTo(Arrays.copyOf(digest, 32));
        }
        KeyProperties deriving = KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.ENCRYPT, KeyPurpose.DERIVE));
        ObjectHandle key = generate("base", "aes", deriving).main().handle();

        OperationSpec sha512 = new OperationSpec(Mechanism.SHA512, MechanismParameters.None.NONE, OperationSpec.NO_KEY);
        keys.token().inSession(it -> new HsmRequest.BeginOperation(it, 1, Operation.DIGEST, sha512));
        keys.token().inSession(it -> new HsmRequest.UpdateOperation(it, 1, Slice.of(label)));
        assertThatThrownBy(() -> keys.token().inSession(it -> new HsmRequest.DigestKey(it, 1, key)))
                .hasMessageContaining(Fault.KEY_SIZE_RANGE.name());

        OperationSpec prefixing = new OperationSpec(
                Mechanism.CONCATENATE_DATA_AND_BASE, new MechanismParameters.Data(Octets.copyOf(label)), key);
        Template derivable = Template.of(sessionObject().attributes().toBuilder()
                .put(AttributeType.DERIVE, true)
                .build());
        ObjectHandle joined = keys.token().inSession(it -> new HsmRequest.DeriveKey(it, prefixing, derivable));
        OperationSpec hashing =
                new OperationSpec(Mechanism.SHA512_KEY_DERIVATION, MechanismParameters.None.NONE, joined);
        assertNotPermitted(it -> new HsmRequest.DeriveKey(it, hashing, sessionObject()));
    }

    @Test
    void countsTheVerificationOfHmacsAgainstTheLimitOfASecretKey() {
        TokenObject key =
                TokenObject.of(generate("rows", "aes", KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.ENCRYPT)))
                        .main());
        Optional<Long> none = Optional.empty();
        keys.limits().apply(key, new LimitChange.SetLimits(LimitedOperation.VERIFY, Optional.of(1L), none, none, none));
        KeyOperations hmacs = keys.operations().using(HMAC);
        byte[] mac = hmacs.mac("rows", MESSAGE).value().toByteArray();

        assertThat(hmacs.verifyMac("rows", 1, MESSAGE, mac)).isTrue();
        assertThatThrownBy(() -> hmacs.verifyMac("rows", 1, MESSAGE, mac)).hasMessageContaining("usage limit");
    }

    @Test
    void keepsAnImportedHmacKeyForItsVersionOnly() {
        byte[] supplied = utf8("0123456789abcdef0123456789abcdef");
        Key key = importWith(supplied);
        Key rotated = keys.rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER);

        assertThat(hmacKey(key)).isEqualTo(supplied);
        assertThat(hmacKey(rotated)).isNotEqualTo(supplied);
        assertThat(rotated.main().attributes().has(AttributeType.VENDOR_HMAC_KEY_OFFSET))
                .isFalse();
        assertThatThrownBy(() -> importWith(new byte[31])).isInstanceOf(Refusal.class);
    }

    @Test
    void computesNoHmacsWithAKeyThatOnlyWraps() {
        generate("kek", "aes", KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.WRAP)));

        assertThatThrownBy(() -> keys.operations().using(HMAC).mac("kek", MESSAGE))
                .hasMessageContaining("is not permitted to sign");
    }

    private Key importWith(byte[] hmacKey) {
        try (SuppliedKey material = SuppliedKey.ofSecretKey(
                        KeyType.AES, hsm.secrets().take(new byte[32]))
                .withHmacKey(hsm.secrets().take(hmacKey.clone()))) {
            return keys.importKey("imported-" + hmacKey.length, material, READABLE);
        }
    }

    private byte[] hmacKey(Key key) {
        try (Secret value = ((AttributeAnswer.Material) read(key)).value()) {
            return value.withBytes(byte[]::clone);
        }
    }

    private AttributeAnswer read(Key key) {
        return keys.token()
                .inSession(it ->
                        new HsmRequest.GetAttributes(it, key.main().handle(), List.of(AttributeType.VENDOR_HMAC_KEY)))
                .getFirst();
    }

    private static byte[] hmac(byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(MESSAGE);
    }

    private <R> void assertNotPermitted(Function<SessionHandle, HsmRequest<R>> request) {
        assertThatThrownBy(() -> keys.token().inSession(request))
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.fault()).contains(Fault.KEY_FUNCTION_NOT_PERMITTED));
    }

    private static Template sessionObject() {
        return Template.of(Attributes.builder().put(AttributeType.TOKEN, false).build());
    }

    private Key generate(String name, String type, KeyProperties properties) {
        return keys.generate(name, KeySpec.named(type), properties);
    }

    private KeyService as(String application, String rights) {
        AccessPolicy policy =
                new AccessPolicy(List.of(Grant.parse("slot=0 keys=all allow=" + rights)), Rates.UNLIMITED);
        Peer.Named peer = new Peer.Named(application, "test");
        return new KeyService(hsm, node.admin().time(), sessions.caller(peer, policy, "demo", deadline()));
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
