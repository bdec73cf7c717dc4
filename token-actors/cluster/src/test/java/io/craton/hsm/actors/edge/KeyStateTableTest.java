package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.StateFixture.DATA;
import static io.craton.hsm.actors.edge.StateFixture.flags;
import static io.craton.hsm.actors.edge.StateFixture.use;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every operation in every state, and every change of state, on a node that has the key under its lease. */
@ExtendWith(FakeCluster.Shared.class)
@Tag("full")
class KeyStateTableTest {
    private static final Template SECRET = Template.of(Attributes.builder()
            .put(ObjectClass.SECRET_KEY)
            .put(KeyType.AES)
            .put(AttributeType.SENSITIVE, true)
            .build());
    private static final Set<String> PROCESSING =
            Set.of("verify", "verify in parts", "verify with recovery", "decrypt", "unwrap", "decapsulate");

    private final StateFixture keys;
    private final SessionHandle session;
    private final List<ObjectHandle> created = new ArrayList<>();
    private final Map<String, Supplier<Outcome<?>>> uses = new LinkedHashMap<>();
    private long operations;

    KeyStateTableTest(FakeCluster cluster) {
        cluster.consensus().lead("n1");
        this.keys = new StateFixture(cluster, cluster.commonSlot());
        this.session = keys.session;
    }

    @AfterEach
    void leaveTheTokenEmpty() {
        // No application destroys a key that an operator has suspended.
        created.forEach(key -> keys.change(key, KeyState.ACTIVE));
        created.forEach(key -> keys.ask(new HsmRequest.DestroyObject(session, key)));
        keys.app.close(session);
    }

    @ParameterizedTest
    @EnumSource
    void permitsOnlyTheOperationsOfTheState(KeyState state) {
        addSecretKeyUses();
        addTransportUses();
        addKeyPairUses();
        uses.forEach((name, use) ->
                assertThat(use.get().isDone()).as("%s while active", name).isTrue());

        created.forEach(key -> keys.bringInto(state, key));

        uses.forEach((name, use) -> {
            Outcome<?> outcome = use.get();
            boolean isPermitted = state == KeyState.ACTIVE
                    || (state != KeyState.PRE_ACTIVE
                            && state != KeyState.DESTROYED
                            && state != KeyState.DISABLED
                            && PROCESSING.contains(name));
            assertThat(outcome.isDone()).as("%s: %s", name, outcome).isEqualTo(isPermitted);
            if (!isPermitted && state != KeyState.DESTROYED) {
                assertRefused(
                        outcome,
                        name.equals("be wrapped") ? Fault.KEY_NOT_WRAPPABLE : Fault.KEY_FUNCTION_NOT_PERMITTED);
            }
        });
        if (state != KeyState.DESTROYED) {
            assertThat(created).allMatch(key -> keys.stateOf(key) == state);
        }
    }

    private ObjectHandle tokenKey(AttributeType... flags) {
        created.add(keys.aes(flags(flags).put(AttributeType.TOKEN, true)));
        return created.getLast();
    }

    private void addSecretKeyUses() {
        ObjectHandle key =
                tokenKey(AttributeType.SIGN, AttributeType.VERIFY, AttributeType.ENCRYPT, AttributeType.DECRYPT);
        OperationSpec mac = use(Mechanism.AES_CMAC, key);
        OperationSpec cipher = use(Mechanism.AES_ECB, key);
        byte[] tag = done(keys.mac(key));
        uses.put("sign", () -> keys.mac(key));
        uses.put("verify", () -> keys.ask(new HsmRequest.Verify(session, mac, Slice.of(DATA), tag)));
        uses.put("encrypt", () -> keys.ask(new HsmRequest.Encrypt(session, cipher, Slice.of(DATA))));
        uses.put("decrypt", () -> keys.ask(new HsmRequest.Decrypt(session, cipher, Slice.of(DATA))));
        uses.put(
                "sign in parts",
                () -> begin(Operation.SIGN, mac)
                        .flatMap(_ -> keys.ask(new HsmRequest.FinishOperation(session, operations))));
        uses.put(
                "verify in parts",
                () -> begin(Operation.VERIFY, mac)
                        .flatMap(_ -> keys.ask(new HsmRequest.FinishVerify(session, operations, tag))));
        uses.put(
                "digest",
                () -> begin(Operation.DIGEST, use(Mechanism.SHA256, OperationSpec.NO_KEY))
                        .flatMap(_ -> keys.ask(new HsmRequest.DigestKey(session, operations, key)))
                        .flatMap(_ -> keys.ask(new HsmRequest.FinishOperation(session, operations))));
    }

    private Outcome<byte[]> begin(Operation operation, OperationSpec use) {
        return keys.ask(new HsmRequest.BeginOperation(session, ++operations, operation, use))
                .flatMap(_ -> keys.ask(new HsmRequest.UpdateOperation(session, operations, Slice.of(DATA))));
    }

    private void addTransportUses() {
        OperationSpec wrapping = use(Mechanism.AES_KEY_WRAP, tokenKey(AttributeType.WRAP, AttributeType.UNWRAP));
        ObjectHandle leaving = tokenKey(AttributeType.EXTRACTABLE);
        ObjectHandle base = tokenKey(AttributeType.DERIVE);
        ObjectHandle plain = keys.aes(flags(AttributeType.EXTRACTABLE).put(AttributeType.SENSITIVE, false));
        OperationSpec activeWrapping = use(Mechanism.AES_KEY_WRAP, keys.aes(flags(AttributeType.WRAP)));
        ObjectHandle activeBase = keys.aes(flags(AttributeType.DERIVE));
        byte[] wrapped = done(keys.ask(new HsmRequest.WrapKey(session, wrapping, plain)));
        uses.put("wrap", () -> keys.ask(new HsmRequest.WrapKey(session, wrapping, plain)));
        uses.put("be wrapped", () -> keys.ask(new HsmRequest.WrapKey(session, activeWrapping, leaving)));
        uses.put("unwrap", () -> keys.ask(new HsmRequest.UnwrapKey(session, wrapping, wrapped, SECRET)));
        uses.put("derive", () -> concatenate(base, activeBase));
        uses.put("derive as the second key", () -> concatenate(activeBase, base));
    }

    private Outcome<ObjectHandle> concatenate(ObjectHandle base, ObjectHandle other) {
        OperationSpec use =
                new OperationSpec(Mechanism.CONCATENATE_BASE_AND_KEY, new MechanismParameters.OtherKey(other), base);
        return keys.ask(new HsmRequest.DeriveKey(
                session,
                use,
                Template.of(Attributes.builder()
                        .put(ObjectClass.SECRET_KEY)
                        .put(KeyType.GENERIC_SECRET)
                        .put(AttributeType.VALUE_LEN, 64)
                        .build())));
    }

    private void addKeyPairUses() {
        KeyPairHandles rsa = pair(
                Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                flags(AttributeType.VERIFY_RECOVER).put(AttributeType.MODULUS_BITS, 2048),
                flags(AttributeType.SIGN_RECOVER, AttributeType.DECRYPT));
        HsmRequest.SignRecover sign =
                new HsmRequest.SignRecover(session, use(Mechanism.RSA_PKCS, rsa.privateKey()), Slice.of(DATA));
        byte[] signature = done(keys.ask(sign));
        uses.put("sign with recovery", () -> keys.ask(sign));
        uses.put(
                "verify with recovery",
                () -> keys.ask(new HsmRequest.VerifyRecover(
                        session, use(Mechanism.RSA_PKCS, rsa.publicKey()), Slice.of(signature))));
        uses.put(
                "decrypt with raw RSA",
                () -> keys.ask(new HsmRequest.Decrypt(
                        session, use(Mechanism.RSA_X_509, rsa.privateKey()), Slice.of(signature))));

        KeyPairHandles kem = pair(
                Mechanism.ML_KEM_KEY_PAIR_GEN,
                flags(AttributeType.ENCAPSULATE).put(AttributeType.PARAMETER_SET, 2),
                flags(AttributeType.DECAPSULATE));
        Supplier<Outcome<EncapsulatedKey>> encapsulate =
                () -> keys.ask(new HsmRequest.EncapsulateKey(session, use(Mechanism.ML_KEM, kem.publicKey()), SECRET));
        byte[] ciphertext = done(encapsulate.get()).ciphertext();
        uses.put("encapsulate", encapsulate::get);
        uses.put(
                "decapsulate",
                () -> keys.ask(new HsmRequest.DecapsulateKey(
                        session, use(Mechanism.ML_KEM, kem.privateKey()), ciphertext, SECRET)));
    }

    private KeyPairHandles pair(Mechanism mechanism, Attributes.Builder publicKey, Attributes.Builder privateKey) {
        KeyPairHandles pair = done(keys.ask(new HsmRequest.GenerateKeyPair(
                session,
                mechanism,
                Template.of(publicKey.put(AttributeType.TOKEN, true).build()),
                Template.of(privateKey.put(AttributeType.TOKEN, true).build()))));
        created.addAll(List.of(pair.privateKey(), pair.publicKey()));
        return pair;
    }

    @ParameterizedTest
    @EnumSource(
            names = {"DISABLED", "RESTRICTED"},
            mode = EnumSource.Mode.EXCLUDE)
    void makesExactlyTheTransitionsOfTheStandard(KeyState from) {
        for (KeyState to : List.of(KeyState.ACTIVE, KeyState.SUSPENDED, KeyState.DEACTIVATED, KeyState.COMPROMISED)) {
            ObjectHandle key = tokenKey(AttributeType.SIGN);
            keys.bringInto(from, key);
            boolean isAllowed = from == to || from.mayBecome(to);

            assertThat(keys.change(key, to).isDone()).as("to %s", to).isEqualTo(isAllowed);
            if (from != KeyState.DESTROYED) {
                KeyState expected = isAllowed ? to : from;
                assertThat(keys.stateOf(key)).isEqualTo(expected);
                assertThat(keys.mac(key).isDone()).isEqualTo(expected == KeyState.ACTIVE);
            }
        }
    }
}
