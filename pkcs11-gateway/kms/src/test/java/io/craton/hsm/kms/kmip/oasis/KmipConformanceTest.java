package io.craton.hsm.kms.kmip.oasis;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.kmip.KmipClient;
import org.junit.jupiter.api.Test;

/** {@code -Dcraton.kmip.cases=REGEX} selects cases by their path. */
class KmipConformanceTest {
    @Test
    void passesTheTestCasesOfOasis() {
        CasePlayer.check(CasePlayer.cases(), KmipClient.of(new KmsFixture()), "a node in memory");
    }
}
