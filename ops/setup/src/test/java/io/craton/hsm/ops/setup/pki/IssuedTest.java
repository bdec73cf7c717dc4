package io.craton.hsm.ops.setup.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class IssuedTest {
    @Test
    void readsAndWritesTheLinesOfOpenSsl() {
        String valid = "V\t361223023025Z\t\t0A1B\tunknown\t/OU=slot-2/OU=slot-3/CN=web";
        String revoked = "R\t20510101000000Z\t261226023025Z\tFF\tunknown\t/CN=n1";

        assertThat(Issued.parse(valid).subject()).isEqualTo(new Subject("web", List.of("slot-2", "slot-3")));
        assertThat(Issued.parse(valid).expires()).isEqualTo(Instant.parse("2036-12-23T02:30:25Z"));
        assertThat(Issued.parse(valid).line()).isEqualTo(valid);
        assertThat(Issued.parse(revoked).line()).isEqualTo(revoked);
    }

    @Test
    void aRevocationWithAReasonStaysRevoked() {
        assertThat(Issued.parse("R\t361223023025Z\t261226023025Z,keyCompromise\t01\tunknown\t/CN=n1")
                        .revoked())
                .isEqualTo(Instant.parse("2026-12-26T02:30:25Z"));
    }
}
