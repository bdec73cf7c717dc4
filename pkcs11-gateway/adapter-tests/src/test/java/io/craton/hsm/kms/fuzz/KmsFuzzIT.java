package io.craton.hsm.kms.fuzz;

import io.craton.hsm.core.Fuzzers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks for inputs that break a parser of the KMS listener. {@link KmsCorpusTest} runs only the corpus. */
@Tag("long")
class KmsFuzzIT {
    /** The gateway's fuzzers cover the token. Instrumenting it too would multiply the time to start. */
    private static final String PARSERS = String.join(
            ":",
            "io.craton.hsm.kms.**",
            "io.craton.hsm.keys.**",
            "io.craton.hsm.core.key.**",
            "io.craton.hsm.crypto.encoding.**",
            "io.craton.hsm.auth.application.**",
            "com.nimbusds.**");

    @ParameterizedTest
    @ValueSource(
            classes = {
                AzureFuzz.class,
                KmipFuzz.class,
                GrpcFuzz.class,
                AwsFuzz.class,
                RestFuzz.class,
                VaultFuzz.class,
                CiphertextFuzz.class,
                CredentialFuzz.class
            })
    void noInputBreaksTheListener(Class<?> target) throws Exception {
        Fuzzers.fuzz(target, "--instrumentation_includes=" + PARSERS, "--custom_hook_includes=" + PARSERS);
    }
}
