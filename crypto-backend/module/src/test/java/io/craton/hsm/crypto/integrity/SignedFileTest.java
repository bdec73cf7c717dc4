package io.craton.hsm.crypto.integrity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignedFileTest {
    private static final byte[] ORIGINAL = "the program".getBytes(StandardCharsets.US_ASCII);
    private static final String METADATA = "{\"git_commit\":\"4b825dc\"}";

    @TempDir
    private Path directory;

    private final Mac mac = key(1);
    private Path file = Path.of("");

    @BeforeEach
    void sign() throws IOException {
        file = Files.write(directory.resolve("program"), ORIGINAL);
        SignedFile.sign(file, METADATA, mac);
    }

    private static Mac key(int filling) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) filling);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(bytes, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isWhole(Path file, Mac mac) throws IOException {
        Optional<SignedFile> found = SignedFile.open(file);
        if (found.isEmpty()) {
            return false;
        }
        try (SignedFile signed = found.get()) {
            return signed.isWhole(mac);
        }
    }

    private boolean isWhole(byte[] content) throws IOException {
        return isWhole(Files.write(directory.resolve("attacked"), content), mac);
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    @Test
    void putsTheEnvelopeBehindTheOriginalByteByByte() throws IOException {
        byte[] text = METADATA.getBytes(StandardCharsets.US_ASCII);
        byte[] numbers = ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(ORIGINAL.length)
                .putInt(text.length)
                .array();
        byte[] before = joined(
                ORIGINAL,
                "RHSMSIGN".getBytes(StandardCharsets.US_ASCII),
                new byte[] {1},
                Arrays.copyOf(numbers, 8),
                text,
                Arrays.copyOfRange(numbers, 8, 12));
        assertThat(file).hasBinaryContent(joined(before, mac.doFinal(before)));
        assertThat(isWhole(file, mac)).isTrue();
        assertThat(isWhole(file, key(2))).isFalse();
    }

    @Test
    void findsEveryByteThatWasChangedInsertedOrRemoved() throws IOException {
        byte[] signed = Files.readAllBytes(file);
        for (int at = 0; at < signed.length; at++) {
            byte[] before = Arrays.copyOf(signed, at);
            byte[] after = Arrays.copyOfRange(signed, at, signed.length);
            byte[] rest = Arrays.copyOfRange(after, 1, after.length);
            assertThat(isWhole(joined(before, new byte[] {(byte) (after[0] ^ 1)}, rest)))
                    .as("changed at %d", at)
                    .isFalse();
            assertThat(isWhole(joined(before, new byte[] {after[0]}, after)))
                    .as("inserted at %d", at)
                    .isFalse();
            assertThat(isWhole(joined(before, rest))).as("removed at %d", at).isFalse();
        }
    }

    @Test
    void findsBytesBehindItAndAnEndThatIsMissing() throws IOException {
        byte[] signed = Files.readAllBytes(file);
        assertThat(isWhole(joined(signed, new byte[] {0}))).isFalse();
        assertThat(isWhole(joined(signed, signed))).isFalse();
        assertThat(IntStream.range(0, signed.length))
                .allSatisfy(length ->
                        assertThat(isWhole(Arrays.copyOf(signed, length))).isFalse());
    }

    @Test
    void refusesASignedFileWithinASignedOne() throws IOException {
        byte[] signed = Files.readAllBytes(file);
        byte[] outer =
                joined(signed, new Envelope(signed.length, METADATA).encoded().array());
        assertThat(isWhole(joined(outer, mac.doFinal(outer)))).isFalse();
    }

    @Test
    void replacesASignatureThatIsThere() throws IOException {
        byte[] once = Files.readAllBytes(file);
        SignedFile.sign(file, "{}", key(2));
        assertThat(isWhole(file, mac)).isFalse();
        SignedFile.sign(file, METADATA, mac);
        assertThat(file).hasBinaryContent(once);
    }

    @Test
    void leavesTheRightsAndTheTimeOfAFileAndNothingBesideIt() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-xr-x---"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(86_400_000));
        SignedFile.sign(link, "{}", mac);
        assertThat(link).isSymbolicLink();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("r-xr-x---");
        assertThat(Files.getLastModifiedTime(file).toMillis()).isEqualTo(86_400_000);
        try (Stream<Path> all = Files.list(directory)) {
            assertThat(all.map(path -> path.getFileName().toString())).containsExactlyInAnyOrder("program", "link");
        }
    }

    @Test
    void signsFilesThatAreReadInManyParts() throws IOException {
        Path large = Files.write(directory.resolve("large"), new byte[1_000_001]);
        SignedFile.sign(large, METADATA, mac);
        assertThat(isWhole(large, mac)).isTrue();
    }

    @Test
    void refusesMoreMetadataThanReadersOfArchivesPassOver() throws IOException {
        assertThatThrownBy(() -> SignedFile.sign(file, "x".repeat(4097), mac))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(isWhole(file, mac)).isTrue();
        SignedFile.sign(file, "x".repeat(4096), mac);
        assertThat(isWhole(file, mac)).isTrue();
    }

    @Test
    void javaReadsASignedArchive() throws IOException {
        Path jar = directory.resolve("some.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("note"));
            out.write(ORIGINAL);
        }
        SignedFile.sign(jar, "x".repeat(4096), mac);
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
                var note = loader.getResourceAsStream("note")) {
            assertThat(note).hasBinaryContent(ORIGINAL);
        }
    }

    @Test
    void theSystemLoadsASignedLibrary() throws IOException {
        Path library = Files.copy(
                Path.of(System.getProperty("java.home"), "lib", "libjsig.so"), directory.resolve("libsigned.so"));
        SignedFile.sign(library, METADATA, mac);
        try (Arena arena = Arena.ofConfined()) {
            assertThat(SymbolLookup.libraryLookup(library, arena).find("JVM_begin_signal_setting"))
                    .isPresent();
        }
    }

    @Test
    void refusesKeysThatAreTooShortOrTooLong() throws IOException {
        for (int length : new int[] {0, 31, 1025}) {
            Path key = Files.write(directory.resolve("odd"), new byte[length]);
            assertThatThrownBy(() -> SigningKey.read(key))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("expected 32 to 1024 bytes");
        }
        Files.write(directory.resolve("long"), new byte[1024]);
        SigningKey.read(directory.resolve("long")).close();
    }
}
