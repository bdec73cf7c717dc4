package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Fuzzers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replays the fuzzing corpus in {@code src/test/fuzz} without a fuzzer. {@link KmsFuzzIT} searches for new inputs. */
@Tag("full")
class KmsCorpusTest {
    @BeforeAll
    static void start() {
        FuzzedToken.prepare();
    }

    @Test
    void noRequestBreaksAnAdapter() throws IOException {
        Fuzzers.replay("AzureFuzz", AzureFuzz::fuzzerTestOneInput);
        Fuzzers.replay("GrpcFuzz", GrpcFuzz::fuzzerTestOneInput);
        Fuzzers.replay("AwsFuzz", AwsFuzz::fuzzerTestOneInput);
        Fuzzers.replay("RestFuzz", RestFuzz::fuzzerTestOneInput);
        Fuzzers.replay("VaultFuzz", VaultFuzz::fuzzerTestOneInput);
    }

    @Test
    void noForgeryIsAccepted() throws IOException {
        Fuzzers.replay("CiphertextFuzz", CiphertextFuzz::fuzzerTestOneInput);
        Fuzzers.replay("CredentialFuzz", CredentialFuzz::fuzzerTestOneInput);
    }

    @Test
    void theFuzzerOfCredentialsGetsPastTheSignature() {
        String jwt = "{'alg':'ES256'}\n{'iss':'https://ci','aud':'craton','exp':2000000,'sub':'web'}";

        assertThat(CredentialFuzz.isAccepted(
                        CredentialFuzz.token(3, jwt.replace('\'', '"').getBytes(StandardCharsets.UTF_8))))
                .isTrue();
    }
}
