package io.craton.hsm.keys.file;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.crypto.Modules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.crypto.spec.PBEParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what the real OpenSSL and ssh-keygen write, intact and damaged, and lets the module check the keys. */
class CommonKeyFilesTest {
    private static final String PASSWORD = "secret";
    private static final String OPENSSH = "OPENSSH PRIVATE KEY";
    private static final String EC = """
            openssl ecparam -name prime256v1 -genkey -noout -out key
            openssl req -x509 -key key -subj /CN=leaf -out leaf
            """;

    /** From {@code openssl pkcs12 -export -nocerts -keypbe NONE -pbmac1_pbkdf2 -iter 2}, which needs OpenSSL 3.4. */
    private static final byte[] PBMAC1 = Base64.getMimeDecoder().decode("""
            MIH4AgEDMGUGCSqGSIb3DQEHAaBYBFYwVDBSBgkqhkiG9w0BBwGgRQRDMEEwPwYLKoZIhvcNAQwKAQGgMDAuAgEAMAUGAytlcAQi
            BCDvCXX5zcHG8W0ADvUgWB8skc5KcP5UapHHomzzAUAwZDCBizB0MFAGCSqGSIb3DQEFDjBDMDMGCSqGSIb3DQEFDDAmBBCRxP1C
            SkD4RuuIibbLlmUTAgECAgEgMAwGCCqGSIb3DQIJBQAwDAYIKoZIhvcNAgkFAAQgsN84fX95kSJTMHEDy3uY9HiHJiY7NTYm5MKg
            TZhGD1cEEJHE/UJKQPhG64iJtsuWZRMCAQI=
            """);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "openssl ec -in key -param_enc explicit",
                "openssl ec -in key -param_enc explicit -conv_form compressed | openssl pkey",
                "openssl ec -in key -param_enc explicit -conv_form compressed -pubout",
                "openssl ec -in key -conv_form hybrid",
                "openssl ec -in key -conv_form hybrid -pubout",
                "openssl ec -in key -no_public",
                "openssl pkey -in key | sed 's/PRIVATE KEY/EC PRIVATE KEY/'",
                "sed 's/EC PRIVATE KEY/PRIVATE KEY/' key",
                "openssl genpkey -genparam -algorithm DH -pkeyopt group:ffdhe2048 | cat - key",
                "openssl req -new -key key -subj /CN=a | cat key -",
                "printf '\\357\\273\\277'; sed 's/$/\\r/' key",
                "openssl ec -in key -outform DER; echo",
                "openssl x509 -in leaf -outform DER; printf '\\r\\n'",
                "openssl x509 -in leaf -trustout -addtrust serverAuth",
                "openssl ec -in key -conv_form compressed -out short; openssl req -x509 -key short -subj /CN=a",
                "openssl crl2pkcs7 -nocrl -certfile leaf",
                "openssl crl2pkcs7 -nocrl -certfile leaf | sed s/PKCS7/CERTIFICATE/",
                "openssl crl2pkcs7 -nocrl -certfile leaf -outform DER",
                "openssl pkcs12 -export -inkey key -in leaf -macalg sha224 -passout pass:secret; echo"
            })
    void readsTheSameKeyFromEveryEncoding(String command) throws Exception {
        Octets expected = Octets.wrap(run(EC + "openssl pkey -in key -pubout -outform DER"));

        assertThat(publicKeys(run(command), PASSWORD)).containsOnly(expected);
    }

    @Test
    void readsRsaPublicKeysAndRestrictsPssKeys() throws Exception {
        byte[] pss = run("""
                openssl genpkey -algorithm RSA-PSS -pkeyopt rsa_pss_keygen_md:sha384 -out key
                openssl req -x509 -key key -subj /CN=a | cat key -
                """);
        Octets expected = publicKeys(pss, "").getFirst();
        Files.write(directory.resolve("public"), expected.toByteArray());

        assertThat(publicKeys(pss, "")).containsExactly(expected, expected);
        try (KeyFile file = read(pss, "")) {
            assertThat(file.entries().getFirst().attributes().mechanisms(AttributeType.ALLOWED_MECHANISMS))
                    .containsExactly(Mechanism.RSA_PKCS_PSS, Mechanism.SHA384_RSA_PKCS_PSS);
        }
        assertThat(publicKeys(run("openssl pkey -in key -pubout"), "")).containsExactly(expected);
        for (String form : List.of("PEM", "DER")) {
            assertThat(publicKeys(
                            run("openssl rsa -pubin -inform DER -in public -RSAPublicKey_out -outform " + form), ""))
                    .containsExactly(expected);
        }
    }

    @Test
    void readsBothEncodingsOfAnEmptyPassword() throws Exception {
        assertThat(publicKeys(run(EC + "openssl pkcs12 -export -inkey key -in leaf -passout pass:"), ""))
                .hasSize(2);

        // The JDK encodes this password as no bytes, like GnuTLS and Windows encode a missing one.
        char[] none = {0};
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setEntry(
                "k",
                new KeyStore.SecretKeyEntry(new SecretKeySpec(new byte[16], "AES")),
                new KeyStore.PasswordProtection(none, "PBEWithSHA1AndDESede", new PBEParameterSpec(new byte[8], 2)));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, none);
        try (KeyFile file = read(bytes.toByteArray(), "")) {
            assertThat(file.entries()).hasSize(1);
        }
    }

    @Test
    void verifiesPbmac1() throws Exception {
        assertThat(publicKeys(PBMAC1, PASSWORD)).hasSize(1);
        assertThatThrownBy(() -> read(PBMAC1, "other")).hasMessageContaining("password is wrong");
        String hex = Octets.wrap(PBMAC1).toHex();
        for (String length : List.of("00", "01", "13")) {
            byte[] weak = Octets.ofHex(hex.replace("020102020120", "0201020201" + length))
                    .toByteArray();
            assertThatThrownBy(() -> read(weak, PASSWORD)).hasMessageContaining("key length");
        }
        assertNoOtherKeyAfterDamage(PBMAC1, "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-t ed25519 -N ''",
                "-t rsa -b 2048 -N ''",
                "-t ecdsa -b 521 -N ''",
                "-t ed25519 -N secret -a 3",
                "-t ecdsa -N secret -a 1 -Z aes128-cbc",
                "-t ecdsa -b 384 -N secret -a 1 -Z aes256-gcm@openssh.com"
            })
    void readsTheKeysOfOpenSsh(String options) throws Exception {
        byte[] key = ssh(options);

        assertThat(publicKeys(key, PASSWORD)).hasSize(1).isEqualTo(publicKeys(run("cat key.pub"), ""));
        if (!options.contains("ed25519")) {
            assertThat(publicKeys(key, PASSWORD)).isEqualTo(publicKeys(run("ssh-keygen -e -m PKCS8 -f key.pub"), ""));
        }
        if (options.contains(PASSWORD)) {
            assertThatThrownBy(() -> read(key, "")).hasMessageContaining("password is wrong");
            assertThatThrownBy(() -> read(key, "other")).hasMessageContaining("password is wrong");
        }
    }

    @Test
    void refusesTooManyRoundsOfBcryptBeforeComputingThem() throws Exception {
        byte[] key = content(OPENSSH, ssh("-t ed25519 -N secret -a 1"));
        int roundsAt = new String(key, StandardCharsets.ISO_8859_1).indexOf("bcrypt") + 6 + 4 + 4 + 16;

        for (int rounds : new int[] {0, 501, Integer.MAX_VALUE, -1}) {
            ByteBuffer.wrap(key).putInt(roundsAt, rounds);
            assertThatThrownBy(() -> read(pem(OPENSSH, key), PASSWORD)).hasMessageContaining("500 rounds");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-t ed25519", "-t ecdsa"})
    void noticesDamageToAKeyOfOpenSsh(String type) throws Exception {
        byte[] key = content(OPENSSH, ssh(type + " -N '' -C ''"));

        // Only the length of the comment and the padding are not checked.
        assertThat(assertNoOtherKeyAfterDamage(key, OPENSSH)).allMatch(position -> position >= key.length - 12);
    }

    @Test
    void noticesDamageToAnEcKeyWithExplicitParameters() throws Exception {
        byte[] key = run("openssl ecparam -name prime256v1 -genkey -noout -param_enc explicit -no_seed -outform DER");

        // The two version numbers do not matter.
        assertThat(assertNoOtherKeyAfterDamage(key, "")).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void refusesADamagedChainWithoutAnInternalError() throws Exception {
        byte[] chain = run(EC + "openssl crl2pkcs7 -nocrl -certfile leaf -outform DER");

        for (int i = 0; i < chain.length; i++) {
            for (int mask : new int[] {0x01, 0x20, 0x80}) {
                byte[] damaged = chain.clone();
                damaged[i] ^= (byte) mask;
                accepted(damaged);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true # it is empty",
                "openssl req -new -key key -subj /CN=a # CERTIFICATE REQUEST",
                "openssl req -new -key key -subj /CN=a -outform DER # a certificate request",
                "openssl genpkey -genparam -algorithm DH -pkeyopt group:ffdhe2048 | openssl dhparam -outform DER # Diffie",
                "openssl genpkey -algorithm DH -pkeyopt group:ffdhe2048 # Diffie-Hellman keys",
                "openssl dsaparam -genkey -noout 1024 # DSA keys",
                "openssl dsaparam -genkey -noout 1024 | openssl pkey -traditional | cat - leaf # DSA PRIVATE KEY",
                "openssl ecparam -name secp224r1 -genkey -param_enc explicit # not one of [P-256",
                "openssl genrsa -primes 3 1024 # more than two primes",
                "openssl cms -encrypt -aes128 -in key -outform DER leaf # CMS message",
                "openssl x509 -in leaf -outform DER; echo more # not one ASN.1 structure",
                "grep -v -e ----- leaf # Base64 without",
                "iconv -t UTF-16 key # UTF-16",
                "gzip <key # archive",
                "echo PuTTY-User-Key-File-3: ssh-ed25519 # PuTTY"
            })
    void saysWhatAnUnsupportedFileIs(String commandAndMessage) throws Exception {
        byte[] file = run(EC + commandAndMessage);

        assertThatThrownBy(() -> read(file, ""))
                .isInstanceOf(KeyFileException.class)
                .hasMessageContaining(commandAndMessage.substring(commandAndMessage.indexOf('#') + 2));
    }

    /**
     * Flips a bit of each byte, and truncates the key at each byte. Returns the positions whose flip was accepted.
     *
     * @param label of the PEM block, or empty for a binary file
     */
    private static List<Integer> assertNoOtherKeyAfterDamage(byte[] key, String label) throws KeyFileException {
        List<Octets> expected = publicKeys(pem(label, key), PASSWORD);
        List<Integer> unnoticed = new ArrayList<>();
        for (int i = 0; i < key.length; i++) {
            byte[] damaged = key.clone();
            damaged[i] ^= (byte) (1 << (i % Byte.SIZE));
            List<Octets> keys = accepted(pem(label, damaged));
            if (!keys.isEmpty()) {
                assertThat(keys).isEqualTo(expected);
                unnoticed.add(i);
            }
            assertThat(accepted(pem(label, Arrays.copyOf(key, i)))).isEmpty();
        }
        return unnoticed;
    }

    private static List<Octets> accepted(byte[] file) {
        try {
            return publicKeys(file, PASSWORD);
        } catch (KeyFileException e) {
            assertThat(e).message().isNotEmpty().doesNotContain("tag");
            return List.of();
        }
    }

    /** The public keys of the entries that a token would accept. */
    private static List<Octets> publicKeys(byte[] content, String password) throws KeyFileException {
        try (KeyFile file = read(content, password)) {
            return file.entries().stream()
                    .map(entry -> created(entry.template()))
                    .filter(Outcome::isDone)
                    .map(it -> done(it).bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow())
                    .toList();
        }
    }

    private static Outcome<Attributes> created(Template template) {
        ObjectClass objectClass = template.attributes().objectClass().orElseThrow();
        return ObjectRules.created(template)
                .flatMap(object -> objectClass.isKey()
                        ? Modules.all()
                                .importKey(objectClass, object.keyType().orElseThrow(), object, template.keyMaterial())
                                .flatMap(key -> {
                                    key.material().ifPresent(Secret::close);
                                    return ObjectRules.withCheckedFacts(object, key.facts());
                                })
                        : Outcome.done(object));
    }

    private static KeyFile read(byte[] content, String password) throws KeyFileException {
        char[] characters = password.toCharArray();
        return KeyFile.read(
                content,
                new KeyFile.Access(characters, characters, null),
                Modules.all().secrets());
    }

    private static byte[] content(String label, byte[] pem) {
        return PemText.read(label, new String(pem, StandardCharsets.US_ASCII)).orElseThrow();
    }

    private static byte[] pem(String label, byte[] content) {
        return label.isEmpty() ? content : PemText.of(label, content).getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] ssh(String options) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh-keygen")));
        return run("ssh-keygen -q -f key " + options + "; cat key");
    }

    /** Returns the standard output. */
    private byte[] run(String script) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        Process process = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
            return Files.readAllBytes(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
