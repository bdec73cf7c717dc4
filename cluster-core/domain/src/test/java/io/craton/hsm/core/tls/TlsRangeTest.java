package io.craton.hsm.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class TlsRangeTest {
    @Test
    void theRsaKeyExchangeBecomesPossibleButNoConnectionGetsItByDefault() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        FreshProcess.class.getName())
                .redirectErrorStream(true)
                .start();

        List<String> lines = new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();

        assertThat(lines)
                .filteredOn(it -> it.startsWith("possible"))
                .singleElement()
                .asString()
                .contains(TlsRange.RSA_KEY_EXCHANGE.suites());
        assertThat(lines)
                .filteredOn(it -> it.startsWith("default"))
                .hasSize(2)
                .allSatisfy(it -> assertThat(it)
                        .contains("TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384")
                        .doesNotContain("TLS_RSA_"));
    }

    /** The JDK reads its settings once. */
    static final class FreshProcess {
        private FreshProcess() {}

        static void main() {
            TlsRange.RSA_KEY_EXCHANGE.allowInThisProcess();
            SSLContext context = TrustedTls.of(Set.of());
            System.out.println(
                    "possible " + List.of(context.getSupportedSSLParameters().getCipherSuites()));
            System.out.println("default " + List.of(context.getSocketFactory().getDefaultCipherSuites()));
            System.out.println(
                    "default " + List.of(context.getServerSocketFactory().getDefaultCipherSuites()));
        }
    }
}
