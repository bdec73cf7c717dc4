package io.craton.hsm.kmip.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionFilterTest {
    private static List<Ttlv> shown(ProtocolVersion version, Ttlv... attributes) {
        return KmipAttributes.read(new VersionFilter(version)
                .payload(Tag.RESPONSE_PAYLOAD.of(KmipAttributes.write(version, List.of(attributes)))));
    }

    @Test
    void leavesOutAttributesOfOtherVersions() {
        Ttlv policy = Tag.OPERATION_POLICY_NAME.of("default");
        Ttlv fresh = Tag.FRESH.of(true);
        Ttlv next = Tag.LINK.of(Tag.LINK_TYPE.enumeration(0x10B), Tag.LINKED_OBJECT_IDENTIFIER.of("1"));
        Ttlv format = KeyFormatType.RAW.item();
        Ttlv custom = new AttributeName(Tag.ATTRIBUTE, "x", "ID").with(fresh);
        Ttlv foreign = new AttributeName(Tag.ATTRIBUTE, "Object", "Group").with(fresh);
        Ttlv[] all = {policy, fresh, next, format, custom, foreign};

        assertThat(shown(ProtocolVersion.V1_0, all)).containsExactly(policy, custom);
        assertThat(shown(ProtocolVersion.V1_1, all)).containsExactly(policy, fresh, custom);
        assertThat(shown(ProtocolVersion.V1_4, all)).containsExactly(policy, fresh, next, custom);
        assertThat(shown(ProtocolVersion.V2_0, all)).containsExactly(fresh, next, format, custom, foreign);
    }

    @Test
    void adaptsFieldsBitsAndValues() {
        Ttlv hash = HashingAlgorithm.SHA_256.item();

        assertThat(shown(
                        ProtocolVersion.V1_0,
                        Tag.DIGEST.of(hash, KeyFormatType.RAW.item()),
                        Tag.CRYPTOGRAPHIC_PARAMETERS.of(hash, Tag.RANDOM_IV.of(true)),
                        Tag.CRYPTOGRAPHIC_USAGE_MASK.of(0x100001),
                        CryptographicAlgorithm.EC.item()))
                .containsExactly(
                        Tag.DIGEST.of(hash),
                        Tag.CRYPTOGRAPHIC_PARAMETERS.of(hash),
                        Tag.CRYPTOGRAPHIC_USAGE_MASK.of(1),
                        CryptographicAlgorithm.ECDSA.item());
    }

    @Test
    void refusesAKeyThatTheVersionCannotName() {
        Ttlv payload =
                Tag.RESPONSE_PAYLOAD.of(Tag.PUBLIC_KEY.of(Tag.KEY_BLOCK.of(CryptographicAlgorithm.ED25519.item())));

        assertThat(new VersionFilter(ProtocolVersion.V2_0).payload(payload)).isEqualTo(payload);
        assertThatThrownBy(() -> new VersionFilter(ProtocolVersion.V1_4).payload(payload))
                .hasMessageContaining("KMIP 1.4");
    }

    @Test
    void leavesOutAMalformedFieldThatAClientHasStored() {
        assertThat(shown(ProtocolVersion.V2_1, Tag.CRYPTOGRAPHIC_PARAMETERS.of(Tag.ATTRIBUTE_REFERENCE.of(1))))
                .containsExactly(Tag.CRYPTOGRAPHIC_PARAMETERS.of());
    }
}
