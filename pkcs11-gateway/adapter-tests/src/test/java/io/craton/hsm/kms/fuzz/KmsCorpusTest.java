package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Fuzzers;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kms.KmsFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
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
        Fuzzers.replay("KmipFuzz", KmipFuzz::fuzzerTestOneInput);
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

    @Test
    void noVariationOfAKmipMessageBreaksTheAdapter() throws IOException {
        KmipClient owner = KmipClient.of(new KmsFixture());
        Set<String> defects = new HashSet<>();
        try (Stream<Path> files = Files.list(Fuzzers.CORPUS.resolve("KmipFuzz"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".ttlv")).toList()) {
                Ttlv message = TtlvCodec.decode(Files.readAllBytes(file));
                KmipFuzz.failure(owner.send(message))
                        .ifPresent(it -> defects.add(file.getFileName() + " itself: " + it));
                for (Ttlv variation : KmipFuzz.variations(message)) {
                    try {
                        KmipFuzz.send(owner, TtlvCodec.encode(variation));
                    } catch (RuntimeException e) {
                        defects.add(e + " at "
                                + Stream.of(e.getStackTrace())
                                        .filter(it -> it.getClassName().startsWith("io.craton"))
                                        .limit(4)
                                        .toList());
                    }
                }
            }
        }

        assertThat(defects).isEmpty();
    }
}
