package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.ProtectionStorageMask;
import io.craton.hsm.kms.KmsFixture;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of KMIP for a token in a device. */
class DeviceKmipContractTest extends KmipContractTest {

    @RegisterExtension
    static final TokenDevice DEVICE = new TokenDevice();

    @Override
    KmsFixture fixture() {
        return DEVICE.fixture();
    }

    @Test
    void keepsKeysOnlyInHardware() {
        assertThat(owner.attributesOf(id).get(Tag.PROTECTION_STORAGE_MASK))
                .isEqualTo(ProtectionStorageMask.HARDWARE.item());
        owner.call(Operation.CREATE, aesIn(ProtectionStorageMask.HARDWARE));
        assertThat(owner.refused(Operation.CREATE, aesIn(ProtectionStorageMask.SOFTWARE)))
                .isEqualTo(ResultReason.PROTECTION_STORAGE_UNAVAILABLE);
    }

    @Test
    void doesNotPromiseHardwareForAKeyThatIsStoredAsData() {
        Ttlv dsa = Tag.PRIVATE_KEY.of(Tag.KEY_BLOCK.of(
                KeyFormatType.PKCS_8.item(),
                Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(new byte[300])),
                CryptographicAlgorithm.DSA.item()));
        Ttlv inHardware = Tag.PROTECTION_STORAGE_MASKS.of(ProtectionStorageMask.HARDWARE.item());

        assertThat(owner.refused(Operation.REGISTER, ObjectType.PRIVATE_KEY.item(), dsa, inHardware))
                .isEqualTo(ResultReason.PROTECTION_STORAGE_UNAVAILABLE);
    }

    private Ttlv[] aesIn(ProtectionStorageMask storage) {
        return Stream.concat(Stream.of(owner.aes()), Stream.of(Tag.PROTECTION_STORAGE_MASKS.of(storage.item())))
                .toArray(Ttlv[]::new);
    }

    /** A client that hears of a missing or unreadable key may replace it. */
    @Test
    void reportsAnOutageAsAGeneralFailure() {
        assertThat(DEVICE.whileDown(() -> List.of(
                        owner.refused(Operation.GET, id),
                        owner.refused(Operation.ENCRYPT, id, GCM, DATA, NONCE),
                        owner.refused(Operation.REKEY, id),
                        owner.refused(Operation.CREATE, owner.aes()))))
                .containsOnly(ResultReason.GENERAL_FAILURE);
    }
}
