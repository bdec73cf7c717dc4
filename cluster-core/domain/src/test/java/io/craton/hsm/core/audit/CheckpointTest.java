package io.craton.hsm.core.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Signed anchors and checkpoints. */
class CheckpointTest {
    /** Made by github.com/transparency-dev/formats/note (published with yaglo/signed_note, typed_notes.tsv, type cosigv1). */
    private static final String OTHERS_KEY =
            "vec.example/cosigv10+c12688da+BLMSTPoQj0PojM8eKiPf9xUT8g6b0OuMyvYb5sSu9JH5";

    private static final String OTHERS_NOTE =
            "vec.example/cosigv10\n42\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n\n"
                    + "\u2014 vec.example/cosigv10 wSaI2gAAAABqbL5Q3HjbTCJeqMg3tmpdYGAg05ijTi7k0pyreJSULmtv3g+yXH+G/Ko87JG+QkLF6af9"
                    + "+GVVNlEIgf6T0bw0wQyMDw==\n";

    private static final Octets HASH = MerkleHash.ofNothing();
    private static final Anchor ANCHOR = new Anchor("n1", 5, 9, HASH, HASH, HASH, Instant.EPOCH);

    private final NoteSigner one = NoteSigner.generate("demo/n1", new SecureRandom());
    private final NoteSigner two = NoteSigner.generate("demo/n2", new SecureRandom());
    private final Checkpoint checkpoint = new Checkpoint("demo", 7, HASH);

    @Test
    void acceptsTheCosignatureOfAnotherImplementation() {
        NoteKey key = NoteKey.parse(OTHERS_KEY).orElseThrow();
        assertThat(key.text()).isEqualTo(OTHERS_KEY);
        Checkpoint.Signed note = Checkpoint.parse(OTHERS_NOTE).orElseThrow();
        assertThat(note.signers(List.of(key))).containsExactly(key);
        assertThat(note.text()).isEqualTo(OTHERS_NOTE);
        Checkpoint.Signed changed =
                Checkpoint.parse(OTHERS_NOTE.replace("\n42\n", "\n43\n")).orElseThrow();
        assertThat(changed.signers(List.of(key))).isEmpty();
    }

    @Test
    void tellsWhoSigned() {
        Checkpoint.Signed signed = new Checkpoint.Signed(checkpoint, List.of(checkpoint.cosign(one, 1_700_000_000)));
        Checkpoint.Signed read = Checkpoint.parse(signed.text()).orElseThrow();
        assertThat(read).isEqualTo(signed);
        assertThat(read.signers(List.of(one.key(), two.key()))).containsExactly(one.key());
        assertThat(read.signers(List.of(new NoteKey("demo/n1", two.key().publicKey()))))
                .isEmpty();
    }

    @Test
    void readsNothingButCheckpoints() {
        for (String other : new String[] {
            "",
            "demo\n7\n",
            OTHERS_NOTE.strip(),
            OTHERS_NOTE.replace("\n42\n", "\n042\n"),
            OTHERS_NOTE.replace("\n42\n", "\n42\nmore\n"),
            OTHERS_NOTE + "more\n",
            OTHERS_NOTE.replace("\u2014", "-")
        }) {
            assertThat(Checkpoint.parse(other)).isEmpty();
        }
        assertThat(NoteKey.parse(OTHERS_KEY.replace("c12688da", "c12688db"))).isEmpty();
        // The same name with a key for plain signatures, from golang.org/x/mod/sumdb/note.
        assertThat(NoteKey.parse("PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW"))
                .isEmpty();
    }

    @Test
    void signsAgainWithTheKeyThatWasKept() throws GeneralSecurityException {
        NoteSigner again = NoteSigner.of(one.key(), one.encoded());
        assertThat(again.sign(new byte[] {1, 2})).isEqualTo(one.sign(new byte[] {1, 2}));
        assertThatThrownBy(() -> NoteSigner.of(two.key(), one.encoded())).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void knowsAnAnchorOfItsNode() {
        Anchor.Signed signed = ANCHOR.sign(one);
        Anchor.Signed read = Anchor.parse(signed.line().toByteArray());
        assertThat(read).isEqualTo(signed);
        assertThat(read.isBy(one.key())).isTrue();
        assertThat(read.isBy(two.key())).isFalse();
        assertThat(Anchor.isAnchor(signed.line().toByteArray())).isTrue();
        Anchor.Signed changed =
                Anchor.parse(text(signed).replace("\"last\":9", "\"last\":8").getBytes(StandardCharsets.US_ASCII));
        assertThat(changed.isBy(one.key())).isFalse();
    }

    @Test
    void refusesAnAnchorOfAnotherForm() {
        String text = text(ANCHOR.sign(one));
        for (String other : new String[] {
            "",
            text + " ",
            text.replace("\"first\":5", "\"first\":0"),
            text.replace("\"last\":9", "\"last\":4"),
            text.replace("1970-01-01T00:00:00Z", "1970-01-01T00:00:00.000Z"),
            text.replace("1970-01-01T00:00:00Z", "yesterday")
        }) {
            assertThatThrownBy(() -> Anchor.parse(other.getBytes(StandardCharsets.US_ASCII)))
                    .isInstanceOf(CorruptRecordException.class);
        }
    }

    private static String text(Anchor.Signed signed) {
        return new String(signed.line().toByteArray(), StandardCharsets.US_ASCII);
    }
}
