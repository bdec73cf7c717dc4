package io.craton.hsm.crypto.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.seal.ClusterKey.SealedKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rings of several cluster keys: which key seals, which keys open, and what the file contains. */
class KeyRingTest {
    private static final byte[] CONTEXT = text("token 7");
    private static final byte[] PLAIN = text("what is sealed");

    @TempDir
    private Path directory;

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] key(int seed) {
        byte[] key = new byte[ClusterKey.BYTES];
        Arrays.fill(key, (byte) seed);
        return key;
    }

    private Path file(byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("cluster.key"), content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private static Octets seal(ClusterKey key) {
        return key.sealer(Purpose.JOURNAL).seal(PLAIN, CONTEXT);
    }

    private static boolean opens(ClusterKey key, Octets blob) {
        return key.sealer(Purpose.JOURNAL).open(blob, CONTEXT).isPresent();
    }

    @Test
    void aKeyIdIsTheSameOnAllNodesAndRevealsNothing() {
        try (ClusterKey here = ClusterKey.of(key(1));
                ClusterKey there = ClusterKey.of(key(1));
                ClusterKey other = ClusterKey.of(key(2))) {
            assertThat(here.active()).isEqualTo(there.active()).isNotEqualTo(other.active());
            assertThat(here.active().toString()).hasSize(16).doesNotContain("0101");
        }
    }

    @Test
    void blobsIncludeTheirKeyId() {
        try (ClusterKey key = ClusterKey.of(key(1))) {
            Octets blob = seal(key);
            assertThat(blob.at(0)).isEqualTo((byte) 2);
            assertThat(HexFormat.of().formatHex(blob.toByteArray(), 2, 10))
                    .isEqualTo(key.active().toString());
            assertThat(opens(key, blob)).isTrue();
        }
    }

    @Test
    void opensNoMarkedBlobThatWasAlteredInAnyByte() {
        try (ClusterKey key = ClusterKey.of(key(1))) {
            byte[] blob = seal(key).toByteArray();
            for (int i = 0; i < blob.length; i++) {
                byte[] altered = blob.clone();
                altered[i] ^= 1;
                assertThat(opens(key, Octets.wrap(altered))).as("byte %s", i).isFalse();
            }
            for (int length = 0; length < blob.length; length++) {
                assertThat(opens(key, Octets.copyOf(blob, 0, length))).isFalse();
            }
        }
    }

    @Test
    void sealsUnderTheActiveKeyAndOpensUnderAll() throws IOException {
        try (ClusterKey key = ClusterKey.load(file(key(1)));
                ClusterKey onlyOld = ClusterKey.of(key(1));
                ClusterKey onlyNew = ClusterKey.of(key(2))) {
            Octets old = seal(key);
            SealedKey added = key.seal(key(2));
            assertThat(added.id()).isEqualTo(onlyNew.active());

            assertThat(key.add(added)).isTrue();
            assertThat(opens(onlyOld, seal(key))).isTrue();
            assertThat(key.activate(added.id())).isTrue();

            Octets fresh = seal(key);
            assertThat(opens(onlyOld, fresh)).isFalse();
            assertThat(opens(onlyNew, fresh)).isTrue();
            assertThat(Stream.of(old, fresh)).allMatch(blob -> opens(key, blob));
        }
    }

    @Test
    void acceptsProofsUnderEveryKeyOfTheRing() throws IOException {
        try (ClusterKey key = ClusterKey.load(file(key(1)))) {
            byte[] before = key.authenticate(Purpose.RESUME, PLAIN);
            SealedKey added = key.seal(key(2));
            assertThat(key.add(added)).isTrue();
            assertThat(key.activate(added.id())).isTrue();
            assertThat(key.authenticate(Purpose.RESUME, PLAIN)).isNotEqualTo(before);
            assertThat(key.verify(Purpose.RESUME, PLAIN, before)).isTrue();
            assertThat(key.verify(Purpose.RESUME, text("other"), before)).isFalse();
        }
    }

    @Test
    void dropsAFormerKeyAndItsFileOpensNothingThatWasSealedUnderIt() throws IOException {
        Path file = file(key(1));
        Octets old;
        KeyId second;
        try (ClusterKey key = ClusterKey.load(file)) {
            old = seal(key);
            second = activated(key, key(2)).id();
            assertThat(key.sealer(Purpose.JOURNAL).isFormer(old)).isTrue();
            assertThat(key.sealer(Purpose.OBJECT).isFormer(old)).isFalse();
            Octets again = key.sealer(Purpose.JOURNAL).reseal(old, CONTEXT).orElseThrow();
            assertThat(key.sealer(Purpose.JOURNAL).isFormer(again)).isFalse();
            assertThat(again.toByteArray()).startsWith(key.beginning(Purpose.JOURNAL));
            assertThat(key.sealer(Purpose.JOURNAL).reseal(old, text("another"))).isEmpty();
            assertThat(key.keepOnly(key.ids())).isFalse();
            assertThat(key.keepOnly(List.of(second))).isTrue();
            for (int i = 0; i < 2; i++) {
                assertThat(key.ids()).containsExactly(second);
                assertThat(opens(key, old)).isFalse();
                assertThat(opens(key, seal(key))).isTrue();
                assertThat(key.keepOnly(List.of(second))).isFalse();
            }
        }
        assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                .doesNotContain(new String(key(1), StandardCharsets.ISO_8859_1));
        try (ClusterKey again = ClusterKey.load(file)) {
            assertThat(again.ids()).containsExactly(second);
            assertThat(opens(again, old)).isFalse();
        }
    }

    @Test
    void recognisesProofsOfKeysThatAreGone() throws IOException {
        Path file = file(key(1));
        List<byte[]> proofs = new ArrayList<>();
        for (int i = 2; i < 5; i++) {
            try (ClusterKey key = ClusterKey.load(file)) {
                proofs.add(key.authenticate(Purpose.RESUME, PLAIN));
                byte[] other = key.authenticate(Purpose.BACKUP, PLAIN);
                assertThat(key.keepOnly(List.of(activated(key, key(i)).id()))).isTrue();
                assertThat(proofs).allMatch(proof -> key.verify(Purpose.RESUME, PLAIN, proof));
                assertThat(proofs).noneMatch(proof -> key.verify(Purpose.RESUME, text("other"), proof));
                assertThat(key.verify(Purpose.BACKUP, PLAIN, other)).isFalse();
            }
            assertThat(ClusterKey.isFileLength(Files.size(file))).isTrue();
        }
        try (ClusterKey again = ClusterKey.load(file)) {
            assertThat(proofs).allMatch(proof -> again.verify(Purpose.RESUME, PLAIN, proof));
        }
    }

    @Test
    void nodesThatShareAFileDropAKeyOneAfterTheOther() throws IOException {
        Path file = file(key(1));
        try (ClusterKey here = ClusterKey.load(file);
                ClusterKey there = ClusterKey.load(file)) {
            SealedKey added = activated(here, key(2));
            assertThat(there.add(added)).isTrue();
            assertThat(there.activate(added.id())).isTrue();
            assertThat(here.keepOnly(List.of(added.id()))).isTrue();
            assertThat(there.keepOnly(List.of(added.id()))).isTrue();
            SealedKey next = activated(there, key(3));
            assertThat(here.add(next)).isTrue();
            assertThat(here.ids()).containsExactly(added.id(), next.id());
        }
        try (ClusterKey again = ClusterKey.load(file)) {
            assertThat(again.ids()).hasSize(2);
        }
    }

    private static SealedKey activated(ClusterKey ring, byte[] key) throws IOException {
        SealedKey added = ring.seal(key);
        assertThat(ring.add(added)).isTrue();
        assertThat(ring.activate(added.id())).isTrue();
        return added;
    }

    @Test
    void isReadFromItsFileAsItWas() throws IOException {
        Path file = file(key(1));
        KeyId second;
        Octets blob;
        try (ClusterKey key = ClusterKey.load(file)) {
            SealedKey added = key.seal(key(2));
            assertThat(key.add(added)).isTrue();
            assertThat(key.activate(added.id())).isTrue();
            second = added.id();
            blob = seal(key);
        }
        try (ClusterKey again = ClusterKey.load(file)) {
            assertThat(again.ids()).hasSize(2).last().isEqualTo(second);
            assertThat(again.active()).isEqualTo(second);
            assertThat(opens(again, blob)).isTrue();
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.map(found -> String.valueOf(found.getFileName())))
                    .containsExactlyInAnyOrder("cluster.key", "cluster.key.lock");
        }
    }

    /** A crash while writing a ring leaves keys in the temporary file. The next change removes it. */
    @Test
    void leavesNoDraftOfAnAttemptThatWasCutOff() throws IOException {
        Path file = file(key(1));
        Files.write(file.resolveSibling("cluster.key.new"), new byte[500]);
        try (ClusterKey key = ClusterKey.load(file)) {
            assertThat(key.add(key.seal(key(2)))).isTrue();
        }
        try (ClusterKey again = ClusterKey.load(file)) {
            assertThat(again.ids()).hasSize(2);
        }
        assertThat(file.resolveSibling("cluster.key.new")).doesNotExist();
    }

    @Test
    void doesNothingTwice() throws IOException {
        try (ClusterKey key = ClusterKey.load(file(key(1)))) {
            SealedKey added = key.seal(key(2));
            for (int i = 0; i < 2; i++) {
                assertThat(key.add(added)).isTrue();
                assertThat(key.activate(added.id())).isTrue();
            }
            assertThat(key.ids()).hasSize(2);
        }
    }

    @Test
    void addsNoKeyThatItCannotOpenAndActivatesNoneThatItLacks() throws IOException {
        try (ClusterKey key = ClusterKey.load(file(key(1)));
                ClusterKey foreign = ClusterKey.of(key(9))) {
            SealedKey strange = foreign.seal(key(2));
            SealedKey renamed = new SealedKey(foreign.active(), key.seal(key(2)).sealed());
            assertThat(key.add(strange)).isFalse();
            assertThat(key.add(renamed)).isFalse();
            assertThat(key.activate(strange.id())).isFalse();
            assertThat(key.ids()).isEqualTo(List.of(key.active()));
        }
    }

    @Test
    void refusesAFileThatIsNotARing() throws IOException {
        byte[] ring = ring(2, 1);
        for (byte[] content : new byte[][] {
            ring(0, 0), ring(2, 2), ring(2, -1), ring(KeyRing.MAX_KEYS + 1, 0), Arrays.copyOf(ring, ring.length - 1)
        }) {
            Path file = file(content);
            assertThatThrownBy(() -> ClusterKey.load(file)).isInstanceOf(ClusterKeyException.class);
        }
        try (ClusterKey key = ClusterKey.load(file(ring))) {
            assertThat(key.active()).isEqualTo(key.ids().getLast());
        }
    }

    private static byte[] ring(int keys, int active) {
        byte[] ring = new byte[10 + keys * ClusterKey.BYTES];
        System.arraycopy(text("CRATKEY1"), 0, ring, 0, 8);
        ring[8] = (byte) keys;
        ring[9] = (byte) active;
        for (int i = 0; i < keys; i++) {
            System.arraycopy(key(i + 1), 0, ring, 10 + i * ClusterKey.BYTES, ClusterKey.BYTES);
        }
        return ring;
    }
}
