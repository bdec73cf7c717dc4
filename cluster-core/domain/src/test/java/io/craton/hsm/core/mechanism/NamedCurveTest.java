package io.craton.hsm.core.mechanism;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NamedCurveTest {
    /** The JDK has the parameters of all curves, although it can use only some. */
    @ParameterizedTest
    @EnumSource
    void hasTheNumbersThatTheJdkHas(NamedCurve curve) throws GeneralSecurityException {
        AlgorithmParameters known = AlgorithmParameters.getInstance("EC", "SunEC");
        known.init(new ECGenParameterSpec(curve.jcaName()));
        ECParameterSpec expected = known.getParameterSpec(ECParameterSpec.class);
        ECParameterSpec parameters = curve.parameters();
        assertThat(parameters.getCurve()).isEqualTo(expected.getCurve());
        assertThat(parameters.getGenerator()).isEqualTo(expected.getGenerator());
        assertThat(parameters.getOrder()).isEqualTo(expected.getOrder());
        assertThat(parameters.getCofactor()).isEqualTo(expected.getCofactor());
        assertThat(curve.ecParams().toByteArray()).isEqualTo(encodedName(known));
    }

    private static byte[] encodedName(AlgorithmParameters known) throws GeneralSecurityException {
        try {
            return known.getEncoded();
        } catch (java.io.IOException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /** Point decompression and the widths of signatures rely on these properties. */
    @ParameterizedTest
    @EnumSource
    void hasAPrimeThatIs3Modulo4AndAnOrderOfTheSameWidth(NamedCurve curve) {
        BigInteger prime = ((ECFieldFp) curve.parameters().getCurve().getField()).getP();
        assertThat(prime.mod(BigInteger.valueOf(4))).isEqualTo(3);
        assertThat(curve.parameters().getOrder().bitLength()).isEqualTo(curve.bits());
    }

    @ParameterizedTest
    @EnumSource
    void isFoundByEachOfItsNames(NamedCurve curve) {
        assertThat(NamedCurve.of(curve.ecParams())).contains(curve);
        assertThat(NamedCurve.named(curve.jcaName())).contains(curve);
        assertThat(NamedCurve.named(curve.toString().toLowerCase(Locale.ROOT))).contains(curve);
    }
}
