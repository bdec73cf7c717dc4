package io.craton.hsm.crypto.random;

import io.craton.hsm.core.Octets;

/**
 * The HMAC_DRBG known-answer test: instantiate, reseed, and generate twice (SP 800-90A, section 11.3). The inputs are
 * from NIST ACVP, hmacDRBG SP800-90Ar1, test 412.
 */
public final class KnownDrbg {
    private static final String ENTROPY = """
            54c245e5f22d3cadb70c9d05112bdbd34d6c48a534186cf4a3d1d5b88315ee7e2a65d33af05b6103f208e479da3519f6aef2fdb8b2267f\
            27fd354054302eb59b85783b2b2189c54b24fbcbb440692ae42606e639b074f76590f5c4b6a686febebc24e2051a40fd952bae2caa8b10\
            1dc1ece7da2fed72bf687e556b1f1ef1f951a557c55d2b16cb0036d4ab70dc75bbfc14e2a89fd7a41581810e1be5413369d7""";
    private static final String NONCE = "afbddfa87cd55de2e02453a85f1d0df5ba4dd3cb0ce6924821f56fe8c934fb1a";
    private static final String PERSONALIZATION = """
            e77abaf57dd1afd84c7e2bc3b895ae160b5b19b5366742da8d47a813290d0eefcc96e5d066ee1eafef8744ec9e18032a243c0dea6e30ab\
            cd4b20e49b809e60906bc9dbbbc0d353184587e5e1348dfb72e328b18a9e79b9a752a6a3b9076336d4697979998ae653d6c6ab6327d8fd\
            73eedaebffb773c909e56365a214a91ac4a9""";
    private static final String NEW_ENTROPY = """
            c8062b9beaea48b3faa45ee57ce434b943b07da7f8b18832ff55f6522c168143eaeed557df8dc1f4e494116224bfc83e600ef0e0352855\
            9e5d0b29acdf2d480c0683a5442295c73391b2cf4e4fe63e2801d57f742388c68f32f7eca6c153a7b3e2614862e8c913e0831369fcb788\
            964ab2ea0087e02a6e4ee68d0e35754a47faaf87d6e630f012025c609f91d6ad1d402d62f1084e563ab9477953facc704022""";
    private static final String RESEED_INPUT = """
            236fabd07d309b119e00129098fe60811377de6855fb4ee1bfecd30a7757eb5b083c0368be810d38f5d7e30551d9730b189aca6c26099c\
            27d769518b6991e88206646a0b09781bdde40471f122264a11773d9b60d9f2bf72470de1d95ff23d67""";
    private static final String FIRST_INPUT = """
            b1a0e86090dd39bb77c78b87cd5fd502a0a600923fb6decc9e47258c0fd83a2c1894a0bdb996828abb1d676e63e7d50e90b649a27611c6\
            515ea1f61367f5d8de36ee6ea36e65b9ea4877a405083c6d955a8d81e7b7701a86370e237281cb015f""";
    private static final String SECOND_INPUT = """
            1e0920470d31a49486b2d402f441769a3aac5387c8185ac59ed28fcfab52b30ad6a0b2520ff6a9676a71b7316ab45410ddc637f43e3f77\
            d05b2f3db6990e053ee43eb74852546172a091c740e8b6f5dc8928ddb09097488de804a771684af931""";

    private KnownDrbg() {}

    /** The output of the second generate call. */
    public static byte[] output(int bytes) {
        byte[] target = new byte[bytes];
        try (HmacDrbg drbg = new HmacDrbg(of(ENTROPY), of(NONCE), of(PERSONALIZATION))) {
            drbg.reseed(of(NEW_ENTROPY), of(RESEED_INPUT));
            drbg.generate(target, 0, bytes, of(FIRST_INPUT));
            drbg.generate(target, 0, bytes, of(SECOND_INPUT));
        }
        return target;
    }

    private static byte[] of(String hex) {
        return Octets.ofHex(hex).toByteArray();
    }
}
