package io.craton.hsm.crypto.custody;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.BreakableModule;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.seal.DataKey;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SoftwareCustodianTest {
    private static final CryptoModule MODULE = BreakableModule.open().module();
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;
    private static final Attributes AES =
            Attributes.builder().put(ObjectClass.SECRET_KEY).put(KeyType.AES).build();
    private static final byte[] CONTEXT = {1};

    /** RFC 3394, section 4.1. */
    private static final Octets KEK = Octets.ofHex("000102030405060708090a0b0c0d0e0f");

    private static final Octets VALUE = Octets.ofHex("00112233445566778899aabbccddeeff");
    private static final Octets WRAPPED = Octets.ofHex("1fa68b0a8112b447aef34bd8fb5a7b829d3e862371d2cfe5");

    private final KeyCustodian custodian = new SoftwareCustodian(MODULE);

    private KeyMaterial imported(Octets value) {
        try (Secret secret = MODULE.secrets().take(value.toByteArray())) {
            return done(custodian.importKey(AES, Map.of(AttributeType.VALUE, secret)))
                    .material()
                    .orElseThrow();
        }
    }

    private Octets valueOf(KeyMaterial material) {
        try (Secret value = done(custodian.read(KeyType.AES, material, AttributeType.VALUE))) {
            return value.withBytes(Octets::copyOf);
        }
    }

    @Test
    void wrapsAndUnwrapsMaterialWithAKeyThatOutlivesItsOwn() {
        OpenKey kek;
        try (KeyMaterial material = imported(KEK)) {
            kek = done(custodian.open(AES, Optional.of(material)));
        }
        try (kek;
                KeyMaterial key = imported(VALUE);
                KeyMaterial unwrapped = done(kek.unwrap(Mechanism.AES_KEY_WRAP, NONE, WRAPPED.toByteArray()));
                CheckedKey accepted = done(custodian.accept(AES, unwrapped))) {
            assertThat(done(kek.wrap(Mechanism.AES_KEY_WRAP, NONE, key))).isEqualTo(WRAPPED.toByteArray());
            assertThat(accepted.facts().number(AttributeType.VALUE_LEN)).hasValue(16L);
            assertThat(valueOf(accepted.material().orElseThrow())).isEqualTo(VALUE);
        }
        assertThat(kek.unwrap(Mechanism.AES_KEY_WRAP, NONE, WRAPPED.toByteArray()))
                .isEqualTo(Outcome.refused(Fault.KEY_HANDLE_INVALID));
    }

    @Test
    void refusesMaterialThatIsNotAKeyOfTheWantedType() {
        Attributes ec = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.EC)
                .build();
        try (KeyMaterial odd = done(custodian.generateSecretKey(KeyType.GENERIC_SECRET, 17))) {
            assertThat(custodian.accept(AES, odd)).isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
            assertThat(custodian.accept(ec, odd)).isEqualTo(Outcome.refused(Fault.WRAPPED_KEY_INVALID));
        }
    }

    @Test
    void digestsAKeyAndReportsItsLength() throws Exception {
        try (KeyMaterial key = imported(VALUE);
                PartialOperation digest = done(MODULE.begin(Operation.DIGEST, Mechanism.SHA256, NONE, null))) {
            assertThat(done(custodian.digestKey(digest, key))).isEqualTo(16);
            assertThat(done(digest.finish()))
                    .isEqualTo(MessageDigest.getInstance("SHA-256").digest(VALUE.toByteArray()));
        }
    }

    @Test
    void givesCopiesOfAKeyTheSameFingerprint() {
        try (KeyMaterial key = imported(VALUE);
                KeyMaterial copy = imported(VALUE);
                KeyMaterial other = imported(KEK)) {
            assertThat(custodian.fingerprint(key))
                    .isEqualTo(custodian.fingerprint(copy))
                    .isNotEqualTo(custodian.fingerprint(other));
        }
    }

    @Test
    void resealsMaterialOnlyWithItsKeyAndContext() {
        try (KeyMaterial key = imported(VALUE);
                DataKey from = DataKey.generate(MODULE::random);
                DataKey to = DataKey.generate(MODULE::random)) {
            SealedMaterial sealed = key.seal(from.sealer(), CONTEXT);
            assertThat(KeyMaterial.reseal(sealed, from.sealer(), to.sealer(), new byte[] {2}))
                    .isEmpty();
            SealedMaterial moved = KeyMaterial.reseal(sealed, from.sealer(), to.sealer(), CONTEXT)
                    .orElseThrow();
            assertThat(KeyMaterial.unseal(moved, from.sealer(), CONTEXT)).isEmpty();
            try (KeyMaterial unsealed =
                    KeyMaterial.unseal(moved, to.sealer(), CONTEXT).orElseThrow()) {
                assertThat(valueOf(unsealed)).isEqualTo(VALUE);
            }
        }
    }

    @Test
    void restoresABackupOnlyForTheSameObject() {
        try (KeyMaterial key = imported(VALUE);
                DataKey file = DataKey.generate(MODULE::random)) {
            SealedMaterial saved = custodian.backUp(key, file.sealer(), CONTEXT);
            assertThat(custodian.restore(saved, file.sealer(), new byte[] {2})).isEmpty();
            try (KeyMaterial restored =
                    custodian.restore(saved, file.sealer(), CONTEXT).orElseThrow()) {
                assertThat(valueOf(restored)).isEqualTo(VALUE);
            }
        }
    }

    @Test
    void wipesTheMaterialOfAClosedKey() {
        KeyMaterial material = imported(VALUE);
        new CheckedKey(Attributes.NONE, Optional.of(material)).close();
        assertThatThrownBy(() -> custodian.fingerprint(material)).isInstanceOf(IllegalStateException.class);
    }
}
