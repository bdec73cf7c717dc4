package io.craton.hsm.kmip.ttlv;

import static io.craton.hsm.kmip.KmipClient.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.kmip.ttlv.value.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TtlvCodecTest {
    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    @Test
    void encodesEveryTypeAsTheStandardSays() {
        Tag tag = Tag.COMPROMISE_DATE;
        Map.of(
                        tag.of(8),
                        "02 00000004 0000000800000000",
                        tag.longInteger(-2),
                        "03 00000008 FFFFFFFFFFFFFFFE",
                        tag.bigInteger(hex("8000000000000001")),
                        "04 00000010 0000000000000000 8000000000000001",
                        tag.enumeration(255),
                        "05 00000004 000000FF00000000",
                        tag.of(true),
                        "06 00000008 0000000000000001",
                        tag.of("é"),
                        "07 00000002 C3A9000000000000",
                        tag.of(new byte[0]),
                        "08 00000000",
                        tag.of(Instant.ofEpochSecond(256)),
                        "09 00000008 0000000000000100",
                        tag.of(Duration.ofDays(10)),
                        "0A 00000004 000D2F0000000000",
                        tag.of(State.ACTIVE.item()),
                        "01 00000010 42008D05 00000004 0000000200000000")
                .forEach((item, encoding) -> {
                    assertThat(TtlvCodec.encode(item)).isEqualTo(hex("420020" + encoding));
                    assertThat(TtlvCodec.decode(hex("420020" + encoding))).isEqualTo(item);
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "00 00000000",
                "0C 00000000",
                "08 7FFFFFFF",
                "08 FFFFFFF8",
                "08 00000001 00",
                "08 00000000 00",
                "02 00000008 0000000000000000",
                "06 00000008 0000000000000002",
                "01 00000004 42002008 00000000",
                "01 00000008 42002008 00000008 0000000000000000"
            })
    void refusesMalformedItems(String encoding) {
        assertThatThrownBy(() -> TtlvCodec.decode(hex("420020" + encoding))).isInstanceOf(KmipError.class);
    }

    @Test
    void limitsLevelsAndItems() {
        Ttlv deepest = Stream.iterate(Tag.NAME.of(), it -> Tag.NAME.of(it))
                .skip(TtlvCodec.MAX_DEPTH - 1)
                .findFirst()
                .orElseThrow();
        Ttlv widest = Tag.NAME.of(Collections.nCopies(TtlvCodec.MAX_ITEMS - 1, Tag.NAME.of()));

        for (Ttlv item : List.of(deepest, widest)) {
            assertThat(TtlvCodec.decode(TtlvCodec.encode(item))).isEqualTo(item);
            assertThatThrownBy(() -> TtlvCodec.decode(TtlvCodec.encode(Tag.NAME.of(item))))
                    .hasMessageContaining("more than");
        }
    }

    @Test
    void wipesSecretsAndNeverShowsThem() {
        byte[] key = {1, 2};
        byte[] digest = {3};

        Tag.KEY_BLOCK
                .of(Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(Tag.KEY.of(key))), Tag.DIGEST_VALUE.of(digest))
                .wipe();

        assertThat(key).containsOnly(0);
        assertThat(digest).containsOnly(3);
        assertThat(Tag.PASSWORD.of("secret")).hasToString("Password");
    }

    @Test
    void everyConstantHasANumber() throws Exception {
        String values = State.class.getPackageName();
        List<Object> constants = new ArrayList<>(List.of(ResultReason.values()));
        try (Stream<Path> files = Files.list(Path.of("src/main/java", values.replace('.', '/')))) {
            for (Path file :
                    files.filter(it -> !it.endsWith("package-info.java")).toList()) {
                Collections.addAll(
                        constants,
                        Class.forName(values + "."
                                        + file.getFileName().toString().replace(".java", ""))
                                .getEnumConstants());
            }
        }

        assertThat(constants)
                .map(it -> ((Enumerated) it).item())
                .contains(State.ACTIVE.item())
                .doesNotHaveDuplicates();
        assertThat(ResultReason.values())
                .allMatch(it -> Stream.of(ProtocolVersion.values()).allMatch(version -> version.knows(it.in(version))));
    }
}
