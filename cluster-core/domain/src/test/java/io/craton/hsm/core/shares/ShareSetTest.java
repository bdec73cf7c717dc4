package io.craton.hsm.core.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareSetTest {
    private final Random random = new Random(1);
    private final ShareSet.Split split = ShareSet.split(3, 5, random::nextBytes);
    private final ShareSet set = split.set();
    private final Share second = split.shares().get(1);

    private static Share parse(String text) throws InvalidShareException {
        return Share.parse(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String text(Share share) {
        return new String(share.text(), StandardCharsets.US_ASCII);
    }

    @Test
    void multipliesAsInFips197() {
        assertThat(Gf256.multiply(0x57, 0x83)).isEqualTo(0xc1);
        assertThat(Gf256.multiply(0x57, 0x13)).isEqualTo(0xfe);
        assertThat(IntStream.range(1, 256)).allMatch(value -> Gf256.multiply(value, Gf256.invert(value)) == 1);
    }

    @Test
    void exactlyTheSubsetsThatReachTheThresholdGiveTheSecret() throws InvalidShareException {
        for (int subset = 0; subset < 32; subset++) {
            int members = subset;
            List<Share> shares = split.shares().stream()
                    .filter(share -> (members >> (share.number() - 1) & 1) == 1)
                    .toList();
            if (shares.size() >= 3) {
                assertThat(set.combine(shares)).isEqualTo(split.secret());
            } else {
                assertThatThrownBy(() -> set.combine(shares)).hasMessageStartingWith("3 different shares");
            }
        }
    }

    @Test
    void twoSharesOfThreeDoNotLieOnALineThroughTheSecret() throws InvalidShareException {
        ShareSet lowered = new ShareSet(2, set.digests());
        List<Share> two = split.shares().stream()
                .limit(2)
                .map(share -> new Share(lowered.id(), 2, share.number(), share.value()))
                .toList();

        assertThat(lowered.combine(two)).isNotEqualTo(split.secret());
    }

    @Test
    void repeatedShareCountsOnce() {
        assertThatThrownBy(() -> set.combine(List.of(second, second, second)))
                .hasMessage("3 different shares are required, not 1");
    }

    @Test
    void identifiesForgedShareThatHasAValidChecksum() throws InvalidShareException {
        Share forged = parse(text(new Share(set.id(), 3, 2, new byte[ShareSet.SECRET_BYTES])));

        assertThatThrownBy(() -> set.check(forged)).hasMessage("share 2 is invalid: it was altered or forged");
        for (int number : new int[] {0, 6}) {
            assertThatThrownBy(() -> set.check(new Share(set.id(), 3, number, second.value())))
                    .hasMessageContaining("is invalid");
        }
    }

    @Test
    void identifiesShareOfAnotherSet() {
        Share other = ShareSet.split(3, 5, random::nextBytes).shares().getFirst();

        assertThatThrownBy(() -> set.check(other)).hasMessageStartingWith("share 1 belongs to set ");
    }

    @Test
    void readsShareThatWasTypedFromPaper() throws InvalidShareException {
        String typed = text(second).toUpperCase(Locale.ROOT).replaceAll("(.{8})", "$1 \r\n");

        assertThat(parse(typed).text()).isEqualTo(second.text());
    }

    @Test
    void detectsEveryMistypedMissingAndExtraCharacter() {
        String text = text(second);
        for (int at = 0; at < text.length(); at++) {
            String before = text.substring(0, at);
            for (String wrong : List.of(
                    before + (text.charAt(at) == '0' ? '1' : '0') + text.substring(at + 1),
                    before + text.substring(at + 1),
                    before,
                    text + text.charAt(at))) {
                assertThatThrownBy(() -> parse(wrong)).isInstanceOf(InvalidShareException.class);
            }
        }
    }

    @Test
    void formatDoesNotChange() {
        byte[] next = {0};
        Share share = ShareSet.split(2, 2, bytes -> Arrays.fill(bytes, ++next[0]))
                .shares()
                .getLast();

        assertThat(text(share)).isEqualTo("craton-share1-a04a32a7612eb07a-02-02-" + "05".repeat(32) + "-f2d5c29e");
    }

    @ParameterizedTest
    @CsvSource({"1,3", "4,3", "2,17", "0,0"})
    void rejectsSizesOutOfRange(int threshold, int count) {
        assertThatIllegalArgumentException().isThrownBy(() -> ShareSet.split(threshold, count, random::nextBytes));
    }

    @Test
    void largestSetSurvivesEncoding() throws InvalidShareException {
        ShareSet.Split largest = ShareSet.split(16, 16, random::nextBytes);

        assertThat(ShareSet.decode(largest.set().encoded()).combine(largest.shares()))
                .isEqualTo(largest.secret());
        assertThatIllegalArgumentException().isThrownBy(() -> ShareSet.decode(Octets.EMPTY));
    }

    @Test
    void closingWipesSecretAndShares() {
        split.close();

        assertThat(split.secret()).containsOnly(0);
        assertThat(second.value()).containsOnly(0);
    }
}
