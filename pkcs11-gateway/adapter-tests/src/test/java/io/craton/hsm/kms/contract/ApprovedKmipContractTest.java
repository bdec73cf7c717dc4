package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsFixture;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The contract of KMIP in approved mode, and its service indicator. */
class ApprovedKmipContractTest extends KmipContractTest {
    private static final KmsFixture APPROVED = new KmsFixture(InMemoryNode.inApprovedModeWithPrehashed());

    @Override
    KmsFixture fixture() {
        return APPROVED;
    }

    private static Ttlv asking(Operation operation, Ttlv... payload) {
        return Tag.BATCH_ITEM.of(
                operation.item(),
                Tag.REQUEST_PAYLOAD.of(payload),
                Tag.MESSAGE_EXTENSION.of(
                        Tag.VENDOR_IDENTIFICATION.of("craton.fips_approved"),
                        Tag.CRITICALITY_INDICATOR.of(false),
                        Tag.VENDOR_EXTENSION.of()));
    }

    @Test
    void givesEachOperationOfABatchItsOwnIndicator() {
        Ttlv randomIv = Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                BlockCipherMode.GCM.item(), Tag.TAG_LENGTH.of(16), Tag.RANDOM_IV.of(true));
        List<Ttlv> results = owner.batch(
                List.of(),
                asking(Operation.ENCRYPT, id, GCM, DATA, NONCE),
                asking(Operation.ENCRYPT, id, randomIv, DATA),
                asking(Operation.RNG_RETRIEVE, Tag.DATA_LENGTH.of(8)),
                asking(Operation.ENCRYPT, id, Tag.CRYPTOGRAPHIC_PARAMETERS.of(BlockCipherMode.ECB.item()), DATA));

        assertThat(results).map(ApprovedKmipContractTest::indicator).containsExactly(false, true, true, false);
        assertThat(results.getLast().get(Tag.RESULT_MESSAGE).text()).contains("approved mode");
    }

    @Test
    void aMacIsNoApprovedKeyDerivation() {
        Ttlv base = owner.call(
                        Operation.CREATE,
                        ObjectType.SYMMETRIC_KEY.item(),
                        owner.attributes(
                                CryptographicAlgorithm.AES.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(256),
                                Tag.CRYPTOGRAPHIC_USAGE_MASK.of(CryptographicUsageMask.DERIVE_KEY.code()),
                                Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60))))
                .get(Tag.UNIQUE_IDENTIFIER);
        Function<DerivationMethod, Ttlv> derive = method -> asking(
                Operation.DERIVE_KEY,
                ObjectType.SYMMETRIC_KEY.item(),
                base,
                method.item(),
                Tag.DERIVATION_PARAMETERS.of(
                        Tag.CRYPTOGRAPHIC_PARAMETERS.of(HashingAlgorithm.SHA_256.item()),
                        Tag.DERIVATION_DATA.of(new byte[16])),
                owner.attributes(CryptographicAlgorithm.AES.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(256)));

        assertThat(owner.batch(List.of(), derive.apply(DerivationMethod.HKDF), derive.apply(DerivationMethod.HMAC)))
                .noneMatch(it -> it.has(Tag.RESULT_REASON))
                .map(ApprovedKmipContractTest::indicator)
                .containsExactly(true, false);
    }

    private static boolean indicator(Ttlv result) {
        return result.get(Tag.MESSAGE_EXTENSION).get(Tag.VENDOR_EXTENSION).flag(Tag.ATTRIBUTE_VALUE);
    }
}
