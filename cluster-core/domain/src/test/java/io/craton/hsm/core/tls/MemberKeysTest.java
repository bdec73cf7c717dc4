package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.codec.MemberKeysCodec;
import io.craton.hsm.core.tls.MemberKeys.Standing;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberKeysTest {
    private static final NodeCredential FIRST = credential("n1", 1, 100);
    private static final NodeCredential RENEWED = credential("n1", 2, 200);
    private static final MemberKeys KEYS = MemberKeys.NONE.recording("n1", FIRST);

    private static NodeCredential credential(String node, int key, long issuedSeconds) {
        return new NodeCredential(Set.of(node, "192.0.2.1"), "%064x".formatted(key), issuedSeconds);
    }

    @Test
    void aCertificateWithTheHostOfANodeDoesNotSpeakForIt() {
        assertThat(KEYS.standing("n1", credential("n2", 9, 300))).isEqualTo(Standing.FOREIGN);
        assertThat(MemberKeys.NONE.accepts("n1", credential("n2", 9, 300))).isFalse();
    }

    @Test
    void aKeyBelongsToOneNode() {
        assertThat(KEYS.standing("n2", credential("n2", 1, 300))).isEqualTo(Standing.FOREIGN);
    }

    @Test
    void recordingARenewedKeyRevokesAllEarlierCertificates() {
        assertThat(KEYS.standing("n1", RENEWED)).isEqualTo(Standing.NEW);

        MemberKeys keys = KEYS.recording("n1", RENEWED);

        assertThat(keys.standing("n1", RENEWED)).isEqualTo(Standing.RECORDED);
        assertThat(keys.standing("n1", FIRST)).isEqualTo(Standing.REVOKED);
        assertThat(keys.standing("n1", credential("n1", 9, 150))).isEqualTo(Standing.REVOKED);
        assertThat(keys.recording("n1", FIRST)).isEqualTo(keys);
    }

    @Test
    void theKeyOfARemovedNodeStaysRevokedInNewCertificatesAndUnderOtherNames() {
        MemberKeys keys = KEYS.revoking("n1");

        assertThat(keys.of("n1")).isEmpty();
        assertThat(keys.standing("n1", credential("n1", 1, 300))).isEqualTo(Standing.REVOKED);
        assertThat(keys.standing("n2", credential("n2", 1, 300))).isEqualTo(Standing.REVOKED);
        assertThat(keys.objection("n1", FIRST).orElseThrow()).contains("certificate renew n1");
        assertThat(keys.accepts("n1", RENEWED)).isTrue();
    }

    @Test
    void forgetsOnlyRevokedKeysAtItsLimitAndStillRefusesThem() {
        String node = "n".repeat(64);
        MemberKeys keys = KEYS;
        for (int key = 2; key <= MemberKeys.MAX_KEYS + 1; key++) {
            keys = keys.recording(node, credential(node, key, key));
        }

        assertThat(keys.keys()).hasSize(MemberKeys.MAX_KEYS);
        assertThat(keys.standing("n1", FIRST)).isEqualTo(Standing.RECORDED);
        assertThat(keys.standing(node, credential(node, 2, 2))).isEqualTo(Standing.REVOKED);
        assertThat(MemberKeysCodec.decode(MemberKeysCodec.encode(keys))).isEqualTo(keys);
    }
}
