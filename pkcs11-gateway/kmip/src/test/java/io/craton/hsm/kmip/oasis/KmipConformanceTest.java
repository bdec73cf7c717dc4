package io.craton.hsm.kmip.oasis;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kms.KmsFixture;
import org.junit.jupiter.api.Test;

/** {@code -Dcraton.kmip.cases=REGEX} selects cases by their path. */
class KmipConformanceTest {
    @Test
    void passesTheTestCasesOfOasis() {
        CasePlayer.check(CasePlayer.cases(), KmipClient.of(new KmsFixture()), "a node in memory");
    }
}
