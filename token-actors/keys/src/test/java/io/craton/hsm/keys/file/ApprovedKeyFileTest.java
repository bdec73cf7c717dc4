package io.craton.hsm.keys.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.crypto.ValidatedStorage;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApprovedKeyFileTest {
    private static final char[] PASSWORD = "fourteen chars".toCharArray();

    private static KeyFile read(byte[] file) throws KeyFileException {
        return KeyFile.read(file, new KeyFile.Access(PASSWORD, PASSWORD, null), SecretMemory.ofProcess());
    }

    @Test
    void theValidatedModuleProtectsAFileThatStandardModeReads() throws Exception {
        try (KeyFile plain = read(KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded())) {
            KeyFile.Entry key = plain.entries().getFirst();
            byte[] file;
            try (ValidatedStorage module = new ValidatedStorage()) {
                file = new KeyFileWriter("key", Optional.of(key.template()), List.of())
                        .write(KeyFileFormat.PKCS12, PASSWORD);
                assertThat(module.calls()).contains("nextBytes", "derive", "cipher", "mac");
                assertThat(file).containsSequence(Oid.PBMAC1.encoded());
                module.calls().clear();
                read(file).close();
                assertThat(module.calls()).contains("derive", "cipher", "mac");
                assertThat(KeyFileWriter.mismatch(KeyFileFormat.JKS, Optional.of(key.objectClass()), 1)
                                .orElseThrow())
                        .contains("approved mode");
            }
            try (KeyFile again = read(file)) {
                assertThat(Pkcs8.encode(again.entries().getFirst().template())).isEqualTo(Pkcs8.encode(key.template()));
            }
        }
    }

    @Test
    void theValidatedModuleDerivesTheKeyWithTheMostIterationsThatAFileMayHave() {
        try (ValidatedStorage module = new ValidatedStorage();
                Scratch scratch = new Scratch()) {
            module.breakMethod("derive");
            Password password = new Password(PASSWORD, Password.Empty.TERMINATOR, scratch);
            assertThatThrownBy(() -> password.pbkdf2("HmacSHA256", new byte[16], KeyFile.MAX_ITERATIONS, 32))
                    .hasMessageEndingWith("derive is broken");
        }
    }
}
