package io.craton.hsm.ops.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.Pkcs11Module;
import io.craton.hsm.cryptoki.Pkcs11Session;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransportKeyTest {
    @Test
    void extractsAKeyFromATokenThatGeneratesTheTransportKey(@TempDir Path directory) throws Exception {
        byte[] value = "sixteen bytes ok".getBytes(StandardCharsets.US_ASCII);
        SoftHsm.create(directory).useInThisProcess();
        try (Pkcs11Module module = Pkcs11Module.load(SoftHsm.MODULE);
                Pkcs11Session session = module.open(module.token(SoftHsm.LABEL), false)) {
            session.login(SoftHsm.PIN.getBytes(StandardCharsets.US_ASCII));
            long key = session.create(new Pkcs11Template()
                    .number(Cryptoki.CKA_CLASS, Cryptoki.CKO_SECRET_KEY)
                    .number(Cryptoki.CKA_KEY_TYPE, Cryptoki.CKK_AES)
                    .flag(Cryptoki.CKA_SENSITIVE, true)
                    .flag(Cryptoki.CKA_EXTRACTABLE, true)
                    .bytes(Cryptoki.CKA_VALUE, value));

            try (TransportKey transport = TransportKey.generated(session)) {
                assertThat(transport.extract(key)).isEqualTo(value);
            }
        }
    }
}
