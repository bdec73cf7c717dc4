package io.craton.hsm.crypto.engine;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests TLS 1.2 with a CAVP vector of SP 800-135. The module's known-answer test uses the first half of this vector.
 */
class TlsPrfTest {
    private static final CryptoModule MODULE = Modules.all();
    private static final String MASTER = """
            202c88c00f84a17a20027079604787461176455539e705be\
            730890602c289a5001e34eeb3a043e5d52a65e66125188bf""";

    private static final Octets RANDOMS = Octets.ofHex("""
            62e1fd91f23f558a605f28478c58cf72637b89784d959df7e946d3f07bd1b616\
            ae6c806f8ad4d80784549dff28a4b58fd837681a51d928c3e30ee5ff14f39868""");

    private static final String KEY_BLOCK = """
            d06139889fffac1e3a71865f504aa5d0d2a2e89506c6f2279b670c3e1b74f531\
            016a2530c51a3a0f7e1d6590d0f0566b2f387f8d11fd4f731cdd572d2eae927f\
            6f2f81410b25e696""";

    private static final byte[] TRANSCRIPT = new byte[32];

    private static UsableKey master() {
        try (Secret value = MODULE.secrets().take(Octets.ofHex(MASTER).toByteArray())) {
            return done(
                    MODULE.load(ObjectClass.SECRET_KEY, KeyType.GENERIC_SECRET, Attributes.NONE, Optional.of(value)));
        }
    }

    private static String derived(Mechanism mechanism, MechanismParameters parameters, int bytes) {
        try (UsableKey key = master();
                Secret secret = done(MODULE.derive(key, mechanism, parameters, List.of(), bytes))) {
            return secret.withBytes(value -> Octets.copyOf(value).toHex());
        }
    }

    @Test
    void derivesKeysFromTheMasterSecretLikeNistVectors() {
        assertThat(derived(
                        Mechanism.TLS12_KEY_AND_MAC_DERIVE,
                        new MechanismParameters.TlsKeys(Hash.SHA_256, RANDOMS, 20, 16, 0),
                        0))
                .isEqualTo(KEY_BLOCK);
    }

    @Test
    void anExporterDistinguishesAnEmptyContextFromNone() {
        Octets label = Octets.ofHex("4558504f52544552");
        String without =
                derived(Mechanism.TLS_KDF, new MechanismParameters.TlsExport(Hash.SHA_256, label, RANDOMS, null), 40);
        String empty = derived(
                Mechanism.TLS_KDF, new MechanismParameters.TlsExport(Hash.SHA_256, label, RANDOMS, Octets.EMPTY), 40);
        assertThat(without).hasSize(80).isNotEqualTo(empty);
    }

    @Test
    void derivesDistinctFinishedMessagesInMultiPartMode() {
        MechanismParameters byClient = new MechanismParameters.TlsFinished(Hash.SHA_256, 12, false);
        MechanismParameters byServer = new MechanismParameters.TlsFinished(Hash.SHA_256, 12, true);
        try (UsableKey key = master()) {
            byte[] finished = done(MODULE.sign(key, Mechanism.TLS_MAC, byClient, TRANSCRIPT, 0, 32));
            assertThat(finished).hasSize(12);
            assertThat(MODULE.verify(key, Mechanism.TLS_MAC, byClient, TRANSCRIPT, 0, 32, finished))
                    .isEqualTo(Outcome.OK);
            assertThat(MODULE.verify(key, Mechanism.TLS_MAC, byServer, TRANSCRIPT, 0, 32, finished))
                    .isEqualTo(Outcome.refused(Fault.SIGNATURE_INVALID));
            PartialOperation parts = done(MODULE.begin(Operation.SIGN, Mechanism.TLS_MAC, byClient, key));
            done(parts.update(TRANSCRIPT, 0, 20));
            done(parts.update(TRANSCRIPT, 20, 12));
            assertThat(done(parts.finish())).isEqualTo(finished);
        }
    }
}
