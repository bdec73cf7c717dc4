package io.craton.hsm.ops.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/** An application that signs with {@code pkcs11-tool} and an RSA key in slot 0. */
public record Signing(RootFileSystem system, String module, String configuration, String pin) {
    private static final String MESSAGE = "signed by a packaged node";

    /** Uses the client package and the default configuration of {@code system}, and the PIN that setup wrote. */
    static Signing withClientPackage(RootFileSystem system, RootFileSystem firstNode) throws IOException {
        String module =
                system.shell("ls /usr/lib/*/pkcs11/libcraton_hsm.so").succeeds().out();
        return new Signing(system, module.strip(), "", firstPin(firstNode));
    }

    static String firstPin(RootFileSystem firstNode) throws IOException {
        return Files.readString(firstNode.file("/etc/craton-hsm/pins/user.pin")).strip();
    }

    Signing generateKey() {
        tool("--keypairgen", "--key-type", "rsa:2048", "--id", "01", "--usage-sign");
        tool("--read-object", "--type", "pubkey", "--id", "01", "--output-file", "/tmp/public.der");
        return this;
    }

    /** Signs, and verifies the signature outside the token. */
    void signs() throws IOException, GeneralSecurityException {
        Files.writeString(system.file("/tmp/message"), MESSAGE);
        tool("--sign", "--mechanism", "SHA256-RSA-PKCS", "--id", "01", "-i", "/tmp/message", "-o", "/tmp/signature");
        Signature verifier = Signature.getInstance("SHA256withRSA");
        verifier.initVerify(KeyFactory.getInstance("RSA")
                .generatePublic(new X509EncodedKeySpec(Files.readAllBytes(system.file("/tmp/public.der")))));
        verifier.update(MESSAGE.getBytes(UTF_8));
        assertThat(verifier.verify(Files.readAllBytes(system.file("/tmp/signature"))))
                .isTrue();
    }

    private void tool(String... arguments) {
        List<String> command = new ArrayList<>();
        if (!configuration.isEmpty()) {
            command.add("CRATON_HSM_CONFIG=" + configuration);
        }
        command.addAll(List.of("pkcs11-tool", "--module", module, "--slot", "0", "--login", "--pin", pin));
        command.addAll(List.of(arguments));
        system.run(command.toArray(String[]::new)).succeeds();
    }
}
