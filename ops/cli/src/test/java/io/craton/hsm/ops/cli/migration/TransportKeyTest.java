package io.craton.hsm.ops.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceKey;
import io.craton.hsm.cryptoki.DeviceProcess;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TransportKeyTest {
    @Test
    void extractsAKeyFromATokenThatGeneratesTheTransportKey(@TempDir Path directory) throws Exception {
        byte[] value = "sixteen bytes ok".getBytes(StandardCharsets.US_ASCII);
        Duration timeout = Duration.ofSeconds(30);
        try (DeviceTransport helper =
                DeviceProcess.readOnly(SoftHsm.MODULE, SoftHsm.create(directory).environment(), timeout)) {
            DeviceClient device = new DeviceClient(helper, timeout);
            device.login(SoftHsm.LABEL, SoftHsm.PIN.getBytes(StandardCharsets.US_ASCII));
            DeviceKey key = device.create(new Pkcs11Template()
                            .number(Cryptoki.CKA_CLASS, Cryptoki.CKO_SECRET_KEY)
                            .number(Cryptoki.CKA_KEY_TYPE, Cryptoki.CKK_AES)
                            .flag(Cryptoki.CKA_SENSITIVE, true)
                            .flag(Cryptoki.CKA_EXTRACTABLE, true)
                            .bytes(Cryptoki.CKA_VALUE, value))
                    .key();

            try (TransportKey transport = TransportKey.generated(device)) {
                assertThat(transport.extract(key)).isEqualTo(value);
            }
        }
    }
}
