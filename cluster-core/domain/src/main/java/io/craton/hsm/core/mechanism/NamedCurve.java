package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The only table of the elliptic curves for ECDSA and ECDH, with their names, parameters and backends. A curve is
 * identified by its DER-encoded object identifier, the only accepted form of CKA_EC_PARAMS (PKCS#11 3.2, section 6.3:
 * choice oId). All curves have cofactor one and a prime that is 3 modulo 4.
 */
public enum NamedCurve {
    P_256("P-256", "secp256r1", "06082a8648ce3d030107", Family.NIST, CurveParameters.P_256),
    P_384("P-384", "secp384r1", "06052b81040022", Family.NIST, CurveParameters.P_384),
    P_521("P-521", "secp521r1", "06052b81040023", Family.NIST, CurveParameters.P_521),
    SECP256K1("secp256k1", "secp256k1", "06052b8104000a", Family.KOBLITZ, CurveParameters.SECP256K1),
    BRAINPOOL_P256R1(
            "brainpoolP256r1",
            "brainpoolP256r1",
            "06092b2403030208010107",
            Family.BRAINPOOL,
            CurveParameters.BRAINPOOL_P256R1),
    BRAINPOOL_P384R1(
            "brainpoolP384r1",
            "brainpoolP384r1",
            "06092b240303020801010b",
            Family.BRAINPOOL,
            CurveParameters.BRAINPOOL_P384R1),
    BRAINPOOL_P512R1(
            "brainpoolP512r1",
            "brainpoolP512r1",
            "06092b240303020801010d",
            Family.BRAINPOOL,
            CurveParameters.BRAINPOOL_P512R1);

    /** The standard that defines a curve. It determines which backends support the curve. */
    public enum Family {
        /** SP 800-186, section 3.2.1: the curves that FIPS 186-5 approves. */
        NIST(List.of("awslc", "jdk", "bc", "bcfips")),
        /** SEC 2, section 2.4. */
        KOBLITZ(List.of("awslc", "bc")),
        /** RFC 5639, section 3. */
        BRAINPOOL(List.of("bc"));

        private final List<String> backends;

        Family(List<String> backends) {
            this.backends = BackendOrder.andLibcrypto(backends);
        }
    }

    private static final Map<Octets, NamedCurve> BY_PARAMS =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(NamedCurve::ecParams, curve -> curve));

    private final String text;
    private final String jcaName;
    private final Octets ecParams;
    private final Family family;
    private final ECParameterSpec parameters;
    private final int bits;

    NamedCurve(String text, String jcaName, String ecParamsHex, Family family, ECParameterSpec parameters) {
        this.text = text;
        this.jcaName = jcaName;
        this.ecParams = Octets.ofHex(ecParamsHex);
        this.family = family;
        this.parameters = parameters;
        this.bits = ((ECFieldFp) parameters.getCurve().getField()).getP().bitLength();
    }

    /** The name in its standard, such as {@code P-256}. */
    @Override
    public String toString() {
        return text;
    }

    /** The name that Java's providers know, such as {@code secp256r1}. */
    public String jcaName() {
        return jcaName;
    }

    public Family family() {
        return family;
    }

    /** The names of the backends that support the curve. */
    public List<String> backends() {
        return family.backends;
    }

    /** Whether the backend of that name has the curve. */
    public boolean isIn(String backend) {
        return family.backends.contains(backend);
    }

    public ECParameterSpec parameters() {
        return parameters;
    }

    /** The size of the field, in bits. */
    public int bits() {
        return bits;
    }

    /** The value of CKA_EC_PARAMS. */
    public Octets ecParams() {
        return ecParams;
    }

    /** The length of one coordinate, which for these curves is also the length of the order. */
    public int coordinateBytes() {
        return (bits + 7) / 8;
    }

    /** The curve with that CKA_EC_PARAMS; empty for any other curve and any other form. */
    public static Optional<NamedCurve> of(Octets ecParams) {
        return Optional.ofNullable(BY_PARAMS.get(ecParams));
    }

    /** The curve with either of its names, in any case. */
    public static Optional<NamedCurve> named(String name) {
        String wanted = name.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(curve -> curve.text.toLowerCase(Locale.ROOT).equals(wanted)
                        || curve.jcaName.toLowerCase(Locale.ROOT).equals(wanted))
                .findFirst();
    }
}
