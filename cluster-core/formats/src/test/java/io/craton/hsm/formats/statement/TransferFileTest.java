package io.craton.hsm.formats.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.x509.Der;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferFileTest {
    private static final TransferFile.Manifest MANIFEST = new TransferFile.Manifest(
            Octets.ofHex("3000"),
            Attributes.builder()
                    .put(ObjectClass.SECRET_KEY)
                    .put(AttributeType.LABEL, Octets.ofHex("6b"))
                    .build(),
            List.of(Attributes.NONE),
            TransferFile.Restrictions.NONE);

    /** Other clusters read this format. */
    private static final String VERSION_1 = "3021301c0201013000040f08011204080128051205080422016b3004040208010401ff";

    @Test
    void keepsItsFormat() throws Der.MalformedException {
        TransferFile file = new TransferFile(MANIFEST.encode(), Octets.ofHex("ff"));

        assertThat(HexFormat.of().formatHex(file.encode())).isEqualTo(VERSION_1);
        assertThat(TransferFile.parse(file.pem() + "statement\n").readManifest())
                .isEqualTo(MANIFEST);
        assertThat(TransferFile.statementOf(file.pem() + "statement\n")).isEqualTo("statement");
    }

    @Test
    void carriesConstraints() throws Der.MalformedException {
        for (TransferFile.Restrictions constraints : List.of(
                new TransferFile.Restrictions(0, 128, 86_400_000, false, true),
                new TransferFile.Restrictions(Long.MAX_VALUE, Long.MIN_VALUE, 0, true, false))) {
            TransferFile.Manifest sent =
                    new TransferFile.Manifest(MANIFEST.transportKey(), MANIFEST.key(), List.of(), constraints);

            assertThat(new TransferFile(sent.encode(), Octets.EMPTY).readManifest())
                    .isEqualTo(sent);
        }
    }

    @Test
    void rejectsAFileAboveTheLimit() throws Der.MalformedException {
        int overhead = ofKeyBytes(1_000).encode().length - 1_000;
        TransferFile largest = ofKeyBytes(TransferFile.MAX_BYTES - overhead);

        assertThat(TransferFile.parse(largest.pem())).isEqualTo(largest);
        assertThatThrownBy(() -> TransferFile.parse(
                        ofKeyBytes(TransferFile.MAX_BYTES - overhead + 1).pem()))
                .hasMessageContaining("more than");
    }

    private static TransferFile ofKeyBytes(int length) {
        return new TransferFile(MANIFEST.encode(), Octets.wrap(new byte[length]));
    }
}
