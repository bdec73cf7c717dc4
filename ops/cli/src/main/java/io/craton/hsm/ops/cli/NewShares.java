package io.craton.hsm.ops.cli;

import java.security.SecureRandom;

/** The random bytes for shares. They are generated on the operator's machine, where no cryptographic module runs. */
final class NewShares {
    private NewShares() {}

    static SecureRandom random() {
        return new SecureRandom();
    }
}
