package io.craton.hsm.keys.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.crypto.spec.PBEParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Hostile and unusual files. {@code KeyFilesTest} has the files of real programs. */
class KeyFileTest {
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final AtomicBoolean WAS_DESERIALISED = new AtomicBoolean();

    private final AtomicInteger openSecrets = new AtomicInteger();
    private final SecretStore secrets = source -> {
        byte[] value = source.clone();
        openSecrets.incrementAndGet();
        return new Secret() {
            @Override
            public int length() {
                return value.length;
            }

            @Override
            public <T> T withBytes(Function<byte[], T> reader) {
                return reader.apply(value.clone());
            }

            @Override
            public void close() {
                openSecrets.decrementAndGet();
            }
        };
    };

    private static final class Gadget implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            WAS_DESERIALISED.set(true);
        }
    }

    @AfterEach
    void leavesNoSecretBehind() {
        assertThat(openSecrets).hasValue(0);
    }

    @Test
    void neverDeserialisesAnObject() throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(file);
        out.write(Octets.ofHex("cececece000000020000000100000003").toByteArray());
        out.writeUTF("alias");
        out.writeLong(0);
        new ObjectOutputStream(out).writeObject(new Gadget());

        assertThatThrownBy(() -> read(withChecksum(file.toByteArray()))).hasMessageContaining("damaged");
        assertThat(WAS_DESERIALISED).isFalse();
    }

    @Test
    void refusesTooManyIterationsBeforeComputingThem() {
        for (long iterations : new long[] {0, KeyFile.MAX_ITERATIONS + 1, 1L << 32, Long.MAX_VALUE}) {
            byte[] parameters = Der.element(
                    Der.SEQUENCE,
                    Der.element(Der.OCTET_STRING, new byte[8]),
                    Der.unsigned(BigInteger.valueOf(iterations).toByteArray()));
            byte[] file = Der.element(
                    Der.SEQUENCE,
                    PasswordCiphers.algorithm(Oid.PBE_SHA1_3DES, parameters),
                    Der.element(Der.OCTET_STRING, new byte[8]));

            assertThatThrownBy(() -> read(file)).hasMessageContaining("iterations in total");
        }
    }

    @Test
    void opensAnExportWhosePasswordBeganWithAByteOrderMark() throws Exception {
        byte[] key = KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        byte[] file;
        try (Scratch scratch = new Scratch()) {
            Password marked = new Password("\uFEFFsecret".toCharArray(), Password.Empty.TERMINATOR, scratch);
            file = new PasswordCiphers(marked).encryptKey(key);
        }

        try (KeyFile opened = KeyFile.read(file, new KeyFile.Access(PASSWORD, PASSWORD, null), secrets)) {
            assertThat(opened.entries()).hasSize(1);
        }
        char[] wrong = "secre".toCharArray();
        assertThatThrownBy(() -> KeyFile.read(file, new KeyFile.Access(wrong, wrong, null), secrets))
                .isInstanceOfSatisfying(
                        KeyFileException.class,
                        e -> assertThat(e.isWrongPassword()).isTrue());
    }

    @Test
    void limitsTheIterationsOfAllEntriesTogether() throws KeyFileException {
        try (Scratch scratch = new Scratch()) {
            scratch.spend(KeyFile.MAX_ITERATIONS - 1);
            scratch.spend(1);
            assertThatThrownBy(() -> scratch.spend(1)).isInstanceOf(KeyFileException.class);
        }
    }

    @Test
    void limitsNestingAndTheNumberOfEntries() throws Exception {
        String key = PemText.of(
                "PRIVATE KEY",
                KeyPairGenerator.getInstance("Ed25519")
                        .generateKeyPair()
                        .getPrivate()
                        .getEncoded());

        assertThat(read(key.repeat(KeyFile.MAX_ENTRIES).getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(KeyFile.MAX_ENTRIES);
        assertThatThrownBy(() -> read(key.repeat(KeyFile.MAX_ENTRIES + 1).getBytes(StandardCharsets.US_ASCII)))
                .hasMessageContaining("more than 128");
        assertThatThrownBy(() -> read(Octets.ofHex("3080".repeat(20_000)).toByteArray()))
                .hasMessageContaining("nested");
    }

    @Test
    void rewritesIndefiniteLengthsAndSplitStrings() throws Der.MalformedException {
        try (Scratch scratch = new Scratch()) {
            byte[] ber = Octets.ofHex("3080" + "02810103" + "2480" + "0401aa" + "0402bbcc" + "0000" + "0000")
                    .toByteArray();

            assertThat(Octets.wrap(Ber.toDer(ber, scratch).clone()).toHex()).isEqualTo("30080201030403aabbcc");
        }
    }

    /** Whoever makes a file knows its password, so its checksum protects the reader from nothing. */
    @Test
    void refusesEveryDamagedKeystoreWithoutAnInternalError() throws Exception {
        byte[] jceks = keystore("JCEKS", "PBEWithMD5AndTripleDES");
        Der.Reader pfx = new Der.Reader(keystore("PKCS12", "PBEWithHmacSHA256AndAES_256")).enter(Der.SEQUENCE);
        byte[] withoutMac = Der.element(
                Der.SEQUENCE,
                Der.unsigned(pfx.unsigned()),
                Der.element(Der.SEQUENCE, pfx.enter(Der.SEQUENCE).rest()));
        byte[] content = Arrays.copyOf(jceks, jceks.length - 20);
        assertThat(read(jceks)).isOne();
        byte[] withLineBreak = Arrays.copyOf(jceks, jceks.length + 1);
        withLineBreak[jceks.length] = '\n';
        assertThat(read(withLineBreak)).isOne();
        assertThat(read(withoutMac)).isOne();

        for (int mask : new int[] {0x01, 0x80}) {
            for (int i = 0; i < withoutMac.length; i++) {
                readOrRefuse(flipped(withoutMac, i, mask));
            }
            for (int i = 0; i < content.length; i++) {
                // Selecting no entry saves the time for its decryption.
                readOrRefuse(withChecksum(flipped(content, i, mask)), "other");
            }
        }
    }

    private static byte[] flipped(byte[] bytes, int index, int mask) {
        byte[] copy = bytes.clone();
        copy[index] ^= (byte) mask;
        return copy;
    }

    private static byte[] keystore(String type, String protection) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setEntry(
                "k",
                new KeyStore.SecretKeyEntry(new SecretKeySpec(new byte[32], "HmacSHA256")),
                type.equals("JCEKS")
                        ? new KeyStore.PasswordProtection(PASSWORD)
                        : new KeyStore.PasswordProtection(PASSWORD, protection, new PBEParameterSpec(new byte[8], 2)));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        store.store(file, PASSWORD);
        return file.toByteArray();
    }

    private static byte[] withChecksum(byte[] content) throws GeneralSecurityException {
        MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
        sha1.update(new String(PASSWORD).getBytes(StandardCharsets.UTF_16BE));
        sha1.update("Mighty Aphrodite".getBytes(StandardCharsets.US_ASCII));
        byte[] file = Arrays.copyOf(content, content.length + 20);
        System.arraycopy(sha1.digest(content), 0, file, content.length, 20);
        return file;
    }

    private void readOrRefuse(byte[] file, String... alias) {
        try {
            KeyFile.read(file, new KeyFile.Access(PASSWORD, PASSWORD, alias.length == 0 ? null : alias[0]), secrets)
                    .close();
        } catch (KeyFileException e) {
            assertThat(e).message().isNotEmpty();
        }
    }

    /** Returns the number of entries. */
    private int read(byte[] file) throws KeyFileException {
        try (KeyFile read = KeyFile.read(file, new KeyFile.Access(PASSWORD, PASSWORD, null), secrets)) {
            return read.entries().size();
        }
    }
}
