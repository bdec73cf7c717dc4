package io.craton.hsm.crypto.adapter;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import com.amazon.corretto.crypto.provider.SelfTestStatus;
import java.util.List;

/**
 * AWS-LC through the Amazon Corretto Crypto Provider, in its standard or FIPS build. Both builds have the same classes;
 * the native library reports which one it is. The FIPS build is used only for complete operations, and never for SHA-1.
 */
public final class AwsLcBackend extends JcaBackend {
    /**
     * ACCP 2.5.0 truncates or over-reads the IV when a cipher is reinitialised with the same key and a different IV
     * length (upstream pull request 542), so only this length is passed to it.
     */
    private static final int GCM_IV_BYTES = 12;

    private final boolean fips;

    /** Loads the native library and throws if that fails. The provider itself would silently offer no algorithms. */
    private AwsLcBackend(boolean fips) {
        super(List.of(AmazonCorrettoCryptoProvider.INSTANCE));
        this.fips = fips;
        Throwable loading = AmazonCorrettoCryptoProvider.INSTANCE.getLoadingError();
        if (loading != null) {
            throw new IllegalStateException("the native library did not load: " + loading.getMessage(), loading);
        }
        AmazonCorrettoCryptoProvider.INSTANCE.assertHealthy();
        SelfTestStatus status = AmazonCorrettoCryptoProvider.INSTANCE.runSelfTests();
        if (status != SelfTestStatus.PASSED) {
            throw new IllegalStateException("the provider's self-tests ended with status " + status);
        }
    }

    /**
     * The standard build.
     *
     * @throws IllegalStateException if the provider is unhealthy or is the FIPS build
     */
    public static AwsLcBackend standard() {
        AwsLcBackend backend = new AwsLcBackend(false);
        if (isFipsBuild()) {
            throw new IllegalStateException("the jar is the FIPS build, which requires approved mode");
        }
        return backend;
    }

    /**
     * The FIPS build.
     *
     * @throws IllegalStateException if the provider is unhealthy or is the standard build
     */
    public static AwsLcBackend fips() {
        AwsLcBackend backend = new AwsLcBackend(true);
        if (!isFipsBuild()) {
            throw new IllegalStateException("the jar is the standard build, which is not a validated module");
        }
        return backend;
    }

    private static boolean isFipsBuild() {
        return AmazonCorrettoCryptoProvider.INSTANCE.isFips();
    }

    @Override
    public String name() {
        return "awslc";
    }

    @Override
    public String version() {
        AmazonCorrettoCryptoProvider provider = AmazonCorrettoCryptoProvider.INSTANCE;
        return "ACCP " + provider.getVersionStr() + " over " + provider.getAwsLcVersionStr()
                + (fips ? ", FIPS build" : "");
    }

    @Override
    public boolean isApproved() {
        return fips;
    }

    /**
     * The FIPS build offers neither SHA-1 nor raw RSA. Signatures over an externally computed hash would be built on
     * raw RSA, which the validated module does not include.
     */
    @Override
    public boolean offers(String algorithm) {
        return !fips || !algorithm.contains("SHA-1") && !algorithm.contains("SHA1") && !algorithm.equals(UNPADDED_RSA);
    }

    /** Both builds call EC_KEY_check_key, but approved mode keeps the test with a signature (FIPS 140-3 IG 10.3.A). */
    @Override
    public boolean testsEcPairWhenParsing() {
        return !fips;
    }

    @Override
    public boolean takesGcmIv(int bytes) {
        return bytes == GCM_IV_BYTES;
    }
}
