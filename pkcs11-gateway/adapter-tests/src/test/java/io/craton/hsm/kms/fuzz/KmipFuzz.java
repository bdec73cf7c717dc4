package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fuzzes KMIP. The input is a message. */
public final class KmipFuzz {
    private KmipFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        send(KmipClient.of(FuzzedToken.FIXTURE, FuzzedToken.CREDENTIAL), input);
    }

    static void send(KmipClient client, byte[] message) {
        assertThat(TtlvCodec.decode(client.transport().apply(message)).all(Tag.BATCH_ITEM))
                .isNotEmpty()
                .noneMatch(it -> it.items().contains(ResultReason.INTERNAL_SERVER_ERROR.item()));
    }

    /**
     * The item with one part left out, repeated, or given another type or an extreme value. A fuzzer of bytes rarely
     * finds these, because all enclosing lengths must fit.
     */
    static List<Ttlv> variations(Ttlv item) {
        Tag tag = item.tag();
        List<Ttlv> all = new ArrayList<>(List.of(tag.of(), tag.of(""), tag.of(-1), tag.of(new byte[0])));
        switch (item.type()) {
            case STRUCTURE -> {
                for (int i = 0; i < item.items().size(); i++) {
                    Ttlv part = item.items().get(i);
                    all.add(replaced(item, i));
                    all.add(replaced(item, i, part, part));
                    for (Ttlv variation : variations(part)) {
                        all.add(replaced(item, i, variation));
                    }
                }
            }
            case INTEGER ->
                IntStream.of(0, 1, Integer.MAX_VALUE, Integer.MIN_VALUE).forEach(it -> all.add(tag.of(it)));
            case LONG_INTEGER -> all.addAll(List.of(tag.longInteger(-1), tag.longInteger(Long.MAX_VALUE)));
            case ENUMERATION -> IntStream.rangeClosed(-1, 10).forEach(it -> all.add(tag.enumeration(it)));
            case DATE_TIME ->
                Stream.of(Instant.MAX, Instant.EPOCH, Instant.ofEpochSecond(-1), Instant.ofEpochSecond(1L << 40))
                        .forEach(it -> all.add(tag.of(it)));
            case BYTE_STRING -> all.addAll(List.of(tag.of(new byte[1]), tag.of(new byte[70_000])));
            case TEXT_STRING -> all.addAll(List.of(tag.of("\0"), tag.of("é".repeat(35_000))));
            default -> all.addAll(List.of(tag.bigInteger(new byte[1]), tag.of(false), tag.of(Duration.ofSeconds(-1))));
        }
        return all;
    }

    private static Ttlv replaced(Ttlv structure, int index, Ttlv... replacement) {
        List<Ttlv> items = new ArrayList<>(structure.items());
        items.remove(index);
        items.addAll(index, List.of(replacement));
        return structure.withItems(items);
    }

    static Optional<String> failure(Ttlv response) {
        return response.items().getLast().find(Tag.RESULT_MESSAGE).map(Ttlv::text);
    }
}
