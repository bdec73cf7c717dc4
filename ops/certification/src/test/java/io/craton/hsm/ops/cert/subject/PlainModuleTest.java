package io.craton.hsm.ops.cert.subject;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Repository;
import io.craton.hsm.crypto.TestableModule.Subject;
import io.craton.hsm.crypto.WrongModule;
import io.craton.hsm.ops.cert.TestableModules;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlainModuleTest {
    private static final Path BACKENDS = Repository.resolve("crypto-backend/module/target/backends");

    @Test
    void findsAWrongAnswerOfTheModulesOwnChoice() {
        EllipticCurves curves = new EllipticCurves(new PlainModule(WrongModule.open(), Optional.of(BACKENDS)));
        EllipticCurves.Pair peer = curves.generate(Curve.P256);

        assertThatThrownBy(() -> curves.agreeWithNewKey(Curve.P256, peer.x(), peer.y()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("an agreement on P-256 from jdk failed verification by AWSLC");
    }

    @Test
    void aBackendThatCannotTestAKeyPairDoesNotOfferToGenerateOrImportIt() {
        EllipticCurves curves = new EllipticCurves(TestableModules.of(Subject.BC));

        assertThatThrownBy(() -> curves.generate(Curve.P256)).isInstanceOf(NotOfferedException.class);
        assertThatThrownBy(() -> curves.pairOf(Curve.P256, new byte[] {1})).isInstanceOf(NotOfferedException.class);
    }
}
