package io.craton.hsm.cryptoki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.SoftHsm;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Pkcs11ModuleTest {
    @TempDir
    Path directory;

    @Test
    void usesAKeyOfSoftHsm() throws Exception {
        SoftHsm.create(directory).useInThisProcess();
        try (Pkcs11Module module = Pkcs11Module.load(SoftHsm.MODULE);
                Pkcs11Session session = module.open(module.token(SoftHsm.LABEL), true)) {
            Pkcs11Module.load(SoftHsm.MODULE).close();
            assertThatThrownBy(() -> session.login("wrong".getBytes(UTF_8)))
                    .hasMessage("C_Login returned CKR_PIN_INCORRECT");
            session.login(SoftHsm.PIN.getBytes(UTF_8));
            long key = session.generateKey(
                    Pkcs11Mechanism.of(Cryptoki.CKM_AES_KEY_GEN),
                    new Pkcs11Template()
                            .text(Cryptoki.CKA_LABEL, "kek")
                            .number(Cryptoki.CKA_VALUE_LEN, 32)
                            .flag(Cryptoki.CKA_SENSITIVE, true));
            Pkcs11Mechanism gcm = Pkcs11Mechanism.aesGcm(new byte[12], new byte[] {1});

            assertThat(session.find(new Pkcs11Template().text(Cryptoki.CKA_LABEL, "kek")))
                    .containsExactly(key);
            assertThat(session.attribute(key, Cryptoki.CKA_LABEL)).hasValue("kek".getBytes(UTF_8));
            assertThat(session.attribute(key, Cryptoki.CKA_VALUE)).isEmpty();
            assertThat(session.decrypt(gcm, key, session.encrypt(gcm, key, new byte[] {7})))
                    .containsExactly(7);
            assertThatThrownBy(() -> module.token("other")).hasMessageContaining("no token");
        }
    }

    @Test
    void refusesAFileThatIsNotAModule() {
        assertThatThrownBy(() -> Pkcs11Module.load(directory.resolve("missing.so")))
                .isInstanceOf(Pkcs11Exception.class)
                .hasMessageContaining("cannot load");
    }
}
