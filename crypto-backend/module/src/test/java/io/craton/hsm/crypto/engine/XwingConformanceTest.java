package io.craton.hsm.crypto.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.BackendLoader;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.backend.OctetKey;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The vectors of draft-connolly-cfrg-xwing-kem-10, appendix C. Public keys and ciphertexts are long, so only their
 * first and last bytes are compared.
 */
class XwingConformanceTest {
    private static final Backend BACKEND =
            ((BackendLoader.Loaded.Ready) BackendLoader.load(BackendLoader.Known.BC, Modules.SETTINGS)).backend();

    @ParameterizedTest
    @CsvSource({
        "7f9c2ba4e88f827d616045507605853ed73b8093f6efbc88eb1a6eacfa66ef26,"
                + "3cb1eea988004b93103cfb0aeefd2a686e01fa4a58e8a3639ca8a1e3f9ae57e2"
                + "35b8cc873c23dc62b8d260169afa2f75ab916a58d974918835d25e6a435085b2,"
                + "e2236b35a8c24b39,b27dce59844570216223593d4ba32d9abac8cd049040ef6534,"
                + "b83aa828d4d62b9a,56f17576740ce2a32fc5145030145cfb97e63e0e41d354274a079d3e6fb2e15,"
                + "d2df0522128f09dd8e2c92b1e905c793d8f57a54c3da25861f10bf4ca613e384",
        "badfd6dfaac359a5efbb7bcc4b59d538df9a04302e10c8bc1cbf1a0b3a5120ea,"
                + "17cda7cfad765f5623474d368ccca8af0007cd9f5e4c849f167a580b14aabdef"
                + "aee7eef47cb0fca9767be1fda69419dfb927e9df07348b196691abaeb580b32d,"
                + "0333285fa2536615,34bcbb48fd4c562a576549f85b528c953926d96ea8a160b8843f1c89c62,"
                + "c93beb2232670569,bdf6e0e03200693c9651e469aee6f91c98bea4127ae66312f4ae3ea155b67,"
                + "f2e86241c64d60f6649fbc6c5b7d17180b780a3f34355e64a85749949c45f150",
        "ef58538b8d23f87732ea63b02b4fa0f4873360e2841928cd60dd4cee8cc0d4c9,"
                + "22a96188d032675c8ac850933c7aff1533b94c834adbb69c6115bad4692d8619"
                + "f90b0cdf8a7b9c264029ac185b70b83f2801f2f4b3f70c593ea3aeeb613a7f1b,"
                + "36244278824f77c6,b5299f555dcc2b787ea4f6f16ffdf66952461,"
                + "0d2e38cbf17a2e2e,6e1c3c8e03db5971a445992227c825590688d203523f527161137334,"
                + "953f7f4e8c5b5049bdc771d1dffada0dd961477d1a2ae0988baa7ea6898d893f"
    })
    void keysCiphertextsAndSecretsAreThoseOfTheDraft(
            String seed,
            String random,
            String publicStart,
            String publicEnd,
            String ciphertextStart,
            String ciphertextEnd,
            String secret)
            throws GeneralSecurityException {
        OctetKey.Decapsulating own = (OctetKey.Decapsulating)
                BACKEND.octetKey("XWING", Octets.ofHex(seed).toByteArray());
        assertThat(Octets.wrap(own.publicValue()).toHex())
                .hasSize(2 * 1216)
                .startsWith(publicStart)
                .endsWith(publicEnd);
        OctetKey.Encapsulated sent = ((OctetKey.Encapsulating) BACKEND.octetPublicKey("XWING", own.publicValue()))
                .encapsulate(Octets.ofHex(random).toByteArray());
        assertThat(Octets.wrap(sent.ciphertext()).toHex())
                .hasSize(2 * 1120)
                .startsWith(ciphertextStart)
                .endsWith(ciphertextEnd);
        assertThat(Octets.wrap(sent.secret()).toHex()).isEqualTo(secret);
        assertThat(own.decapsulate(sent.ciphertext())).isEqualTo(sent.secret());
    }

    /** An all-zero X25519 result is not an error: ML-KEM still protects the secret (section 5.5). */
    @Test
    void derivesASecretFromACiphertextWithAnInvalidCurvePoint() throws GeneralSecurityException {
        byte[] seed = new byte[32];
        OctetKey.Decapsulating own = (OctetKey.Decapsulating) BACKEND.octetKey("XWING", seed);
        byte[] ciphertext = ((OctetKey.Encapsulating) BACKEND.octetPublicKey("XWING", own.publicValue()))
                .encapsulate(new byte[64])
                .ciphertext();
        Arrays.fill(ciphertext, 1088, ciphertext.length, (byte) 0);
        assertThat(own.decapsulate(ciphertext)).hasSize(32);
    }
}
