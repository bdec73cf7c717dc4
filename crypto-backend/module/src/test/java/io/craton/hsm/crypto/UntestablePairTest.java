package io.craton.hsm.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A backend that has RSA and EC keys, but not the signatures of their pairwise consistency test. */
class UntestablePairTest {
    private final CryptoModule module =
            BreakableModule.open(withoutSha256(), ModuleRandom.generators()).module();

    private static Backend withoutSha256() {
        Backend jdk = BreakableModule.jdk();
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(),
                new Class<?>[] {Backend.class},
                (_, method, arguments) -> method.getName().equals("offers")
                        ? !arguments[0].equals("SHA-256")
                        : method.invoke(jdk, arguments));
    }

    @Test
    void refusesToGenerateAnRsaPairAndStaysOperational() {
        assertRefused(Mechanism.RSA_PKCS_KEY_PAIR_GEN, new KeyPairParameters.Rsa(2048, Octets.ofHex("010001")));
    }

    @Test
    void refusesToGenerateAnEcPairAndStaysOperational() {
        assertRefused(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams()));
    }

    @Test
    void refusesToImportAnEcPrivateKey() {
        Attributes key = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        try (Secret scalar = module.secrets().take(new byte[] {7})) {
            assertThat(module.importKey(ObjectClass.PRIVATE_KEY, KeyType.EC, key, Map.of(AttributeType.VALUE, scalar)))
                    .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        }
    }

    private void assertRefused(Mechanism mechanism, KeyPairParameters parameters) {
        assertThat(module.generateKeyPair(mechanism, parameters)).isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
        assertThat(module.state()).isEqualTo(ModuleState.CRYPTO_OFFICER);
    }
}
