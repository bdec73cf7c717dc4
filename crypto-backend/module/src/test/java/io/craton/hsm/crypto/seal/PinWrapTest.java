package io.craton.hsm.crypto.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.backend.Pbkdf2;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PinWrapTest {
    private static final int FEW = PinWrap.MIN_ITERATIONS;

    private static Secret pin(String text) {
        return SecretMemory.ofProcess().take(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    /** RFC 7914, section 11. */
    @Test
    void derivesWhatRfc7914Prints() {
        assertThat(hex(derived(ascii("passwd"), ascii("salt"), 1)))
                .isEqualTo("55ac046e56e3089fec1691c22544b605f94185216dde0465e68b9d57c20dacbc"
                        + "49ca9cccf179b645991664b39d77ef317c71b845b1e30bd509112041d3a19783");
        assertThat(hex(derived(ascii("Password"), ascii("NaCl"), 80_000)))
                .isEqualTo("4ddcd8f60b98be21830cee5ef22701f9641a4418d04c0414aeff08876b34ab56"
                        + "a1d425a1225833549adb841b51c9b3176a272bdebba1d078478f62b397f33c8d");
    }

    /** RFC 5869, appendix A.1 and A.3. */
    @Test
    void expandsWhatRfc5869Prints() {
        byte[] key = HexFormat.of().parseHex("0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b");
        byte[] salt = HexFormat.of().parseHex("000102030405060708090a0b0c");
        byte[] info = HexFormat.of().parseHex("f0f1f2f3f4f5f6f7f8f9");
        assertThat(hex(StorageCrypto.hkdf(key, salt, info, 42)))
                .isEqualTo("3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf34007208d5b887185865");
        assertThat(hex(StorageCrypto.hkdf(key, new byte[0], new byte[0], 42)))
                .isEqualTo("8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d9d201395faa4b61a96c8");
    }

    /** Version 1.0.0 set such PINs and passphrases from files that began with the mark. */
    @Test
    void opensWhatWasWrappedUnderAByteOrderMarkWithThePinThatTheFileShows() {
        try (CryptoModule module = CryptoModule.open(new CryptoSettings(Optional.empty()));
                DataKey key = DataKey.generate(module::random);
                Secret marked = pin("\uFEFF123456");
                Secret shown = pin("123456");
                Secret wrong = pin("123457")) {
            PinWrap.WrappedKey wrapped = PinWrap.DEFAULT.wrap(key, marked, FEW);

            for (Secret right : List.of(shown, marked)) {
                try (DataKey opened = PinWrap.DEFAULT.unwrap(wrapped, right).orElseThrow()) {
                    assertThat(opened.bytes().withBytes(PinWrapTest::hex))
                            .isEqualTo(key.bytes().withBytes(PinWrapTest::hex));
                }
            }
            assertThat(PinWrap.DEFAULT.unwrap(wrapped, wrong)).isEmpty();
        }
    }

    @Test
    void unwrapsADataKeyWithItsPinOnly() {
        try (CryptoModule module = CryptoModule.open(new CryptoSettings(Optional.empty()));
                DataKey key = DataKey.generate(module::random);
                Secret pin = pin("1234");
                Secret other = pin("1235")) {
            PinWrap.WrappedKey wrapped = PinWrap.DEFAULT.wrap(key, pin, FEW);
            assertThat(PinWrap.DEFAULT.unwrap(wrapped, other)).isEmpty();
            try (DataKey again = PinWrap.DEFAULT.unwrap(wrapped, pin).orElseThrow()) {
                assertThat(Secrets.equal(again.bytes(), key.bytes())).isTrue();
                Octets blob = key.sealer().seal(ascii("object"), ascii("handle 1"));
                assertThat(again.sealer().open(blob, ascii("handle 1"))).hasValue(ascii("object"));
            }
        }
    }

    @Test
    void wrapsUnderAnEmptyPinAndUnderBytesThatAreNotText() {
        try (Secret secret = SecretMemory.ofProcess().take(new byte[48]);
                Secret none = SecretMemory.ofProcess().take(new byte[0]);
                Secret binary = SecretMemory.ofProcess().take(new byte[] {(byte) 0xff, 0, (byte) 0xc3})) {
            for (Secret pin : new Secret[] {none, binary}) {
                PinWrap.WrappedKey wrapped = PinWrap.DEFAULT.wrapSecret(secret, pin, FEW);
                try (Secret again = PinWrap.DEFAULT.unwrapSecret(wrapped, pin).orElseThrow()) {
                    assertThat(Secrets.equal(again, secret)).isTrue();
                }
            }
        }
    }

    @Test
    void refusesFewerIterationsThanTheFloor() {
        try (Secret secret = SecretMemory.ofProcess().take(new byte[32]);
                Secret pin = pin("1234")) {
            assertThatThrownBy(() -> PinWrap.DEFAULT.wrapSecret(secret, pin, FEW - 1))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("" + (FEW - 1));
            PinWrap.WrappedKey wrapped = PinWrap.DEFAULT.wrapSecret(secret, pin, FEW);
            assertThat(PinWrap.DEFAULT.unwrapSecret(
                            new PinWrap.WrappedKey(wrapped.salt(), FEW - 1, wrapped.blob()), pin))
                    .isEmpty();
            assertThat(PinWrap.DEFAULT.unwrapSecret(
                            new PinWrap.WrappedKey(wrapped.salt(), PinWrap.MAX_ITERATIONS + 1, wrapped.blob()), pin))
                    .isEmpty();
        }
    }

    @Test
    void unwrapsNothingFromAnAlteredRecord() {
        try (Secret secret = SecretMemory.ofProcess().take(new byte[32]);
                Secret pin = pin("1234")) {
            PinWrap.WrappedKey wrapped = PinWrap.DEFAULT.wrapSecret(secret, pin, FEW);
            byte[] blob = wrapped.blob().toByteArray();
            blob[blob.length - 1] ^= 1;
            byte[] salt = wrapped.salt().toByteArray();
            salt[0] ^= 1;
            assertThat(PinWrap.DEFAULT.unwrapSecret(
                            new PinWrap.WrappedKey(wrapped.salt(), FEW, Octets.wrap(blob)), pin))
                    .isEmpty();
            assertThat(PinWrap.DEFAULT.unwrapSecret(
                            new PinWrap.WrappedKey(Octets.wrap(salt), FEW, wrapped.blob()), pin))
                    .isEmpty();
            assertThat(PinWrap.DEFAULT.unwrapSecret(new PinWrap.WrappedKey(Octets.EMPTY, FEW, wrapped.blob()), pin))
                    .isEmpty();
            assertThat(PinWrap.DEFAULT.unwrapSecret(new PinWrap.WrappedKey(wrapped.salt(), FEW, Octets.EMPTY), pin))
                    .isEmpty();
        }
    }

    @Test
    void refusesADataKeyOfAnotherLength() {
        Secret shorter = SecretMemory.ofProcess().take(new byte[31]);
        assertThatThrownBy(() -> DataKey.of(shorter)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> shorter.withBytes(bytes -> bytes.length)).isInstanceOf(IllegalStateException.class);
    }

    private static byte[] derived(byte[] password, byte[] salt, int iterations) {
        return Pbkdf2.derive(
                        StorageCrypto.hmac(StorageCrypto.hmacKey(password)), salt, iterations, 64, Pbkdf2.TO_THE_END)
                .orElseThrow();
    }
}
