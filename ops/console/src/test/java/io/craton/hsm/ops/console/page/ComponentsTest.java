package io.craton.hsm.ops.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.console.MechanismFamily;
import io.craton.hsm.ops.console.TokenProblem;
import io.craton.hsm.ops.console.maintenance.Checklist;
import io.craton.hsm.ops.console.page.Chart.Series;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The logic behind the components that all pages share. */
class ComponentsTest {
    @Test
    void theChecklistNeedsASuccessfulBackupBesidesTheSchedule() {
        assertThat(hasBackups(null, null)).isFalse();
        assertThat(hasBackups(Instant.EPOCH, null)).isTrue();
        assertThat(hasBackups(Instant.EPOCH, "The disk is full.")).isFalse();
    }

    private static boolean hasBackups(@Nullable Instant completed, @Nullable String problem) {
        var schedule = new BackupApi.Schedule(3_600, 0, 0, 0, null, completed, problem, "");
        var protection = new ClusterKeyApi.Protection("file", 0, null, null, null, null, true, List.of());
        return new Checklist(protection, new BackupApi.BackupList("n1", "", schedule, 0, List.of(), List.of()), false)
                .hasBackups();
    }

    @Test
    void showsAndReadsTimesInTheChosenZone() {
        TimeFormat berlin = TimeFormat.in("Europe/Berlin");

        assertThat(berlin.minute(Instant.parse("2026-07-01T22:30:15Z"))).isEqualTo("2026-07-02 00:30");
        assertThat(berlin.parse("2026-01-01T12:00")).contains(Instant.parse("2026-01-01T11:00:00Z"));
        assertThat(berlin.within("Since 2026-01-01T11:00:00Z.")).isEqualTo("Since 2026-01-01 12:00:00.");
        assertThat(berlin.parse("soon")).isEmpty();
        assertThat(TimeFormat.in("<script>")).isEqualTo(TimeFormat.UTC);
    }

    @Test
    void sortsAndPagesAListAndKeepsItsFilters() {
        Listing<Integer> list = numbers(Listing.PAGE_SIZE + 1, Map.of("sort", "-n", "page", "9", "q", "a&b"));

        assertThat(list.rows()).containsExactly(0);
        assertThat(list.range()).isEqualTo("21–21 of 21");
        assertThat(list.previous()).isEqualTo("/n?page=1&q=a%26b&sort=-n");
        assertThat(list.next()).isEmpty();
        assertThat(list.sortedBy("n")).isEqualTo("/n?q=a%26b&sort=n");
        assertThat(numbers(Listing.PAGE_SIZE, Map.of("sort", "?", "page", "x")).next())
                .isEmpty();
        assertThat(numbers(0, Map.of()).rows()).isEmpty();
    }

    @Test
    void keepsAChosenPageSizeAndIgnoresSizesThatAreNotOffered() {
        assertThat(numbers(101, Map.of("size", "100")).rows()).hasSize(100);
        assertThat(numbers(101, Map.of("size", "100")).next()).isEqualTo("/n?page=2&size=100");
        assertThat(numbers(101, Map.of("size", "101")).rows()).hasSize(Listing.PAGE_SIZE);
    }

    private static Listing<Integer> numbers(int count, Map<String, String> query) {
        return Listing.of(
                "/n",
                new PageParameters(Map.of(), query, false),
                IntStream.range(0, count).boxed().toList(),
                Map.of("n", Comparator.<Integer>naturalOrder()),
                "n",
                Listing.PAGE_SIZE);
    }

    @Test
    void interruptsALineWhereNothingWasMeasured() {
        Series series = new Series("rate", List.of(0.0, 30.0, Double.NaN, 10.0));
        Chart chart = new Chart(
                "Rate", Chart.Style.LINES, Instant.EPOCH, Duration.ofMinutes(1), List.of(series), Format::rate);

        assertThat(chart.top()).isEqualTo(40);
        assertThat(chart.path(series)).isEqualTo("M0.5 100.0L1.5 25.0M3.5 75.0");
        assertThat(chart.dots(series)).isEqualTo("M3.5 75.0h0");
        assertThat(chart.describe(2, TimeFormat.in("Asia/Tokyo"))).isEqualTo("09:02: no data");
    }

    @Test
    void labelsTheAxisOfASmallRateWithDifferentNumbers() {
        for (double rate : new double[] {0.001, 0.03, 0.1, 0.2}) {
            Series series = new Series("rate", List.of(rate));
            Chart chart = new Chart(
                    "Rate", Chart.Style.LINES, Instant.EPOCH, Duration.ofMinutes(1), List.of(series), Format::rate);

            assertThat(List.of(Format.rate(chart.top()), Format.rate(chart.top() / 2)))
                    .containsExactly("0.2", "0.1");
        }
    }

    @Test
    void readsGroupsOfCheckboxesUpToTheFieldLimit() {
        try (Form form = Form.read("a%5B%5D=x&a%5B%5D=&a%5B%5D=y".getBytes(StandardCharsets.UTF_8))
                .orElseThrow()) {
            assertThat(form.texts("a")).containsExactly("x", "y");
        }
        assertThat(Form.read("a[]=1&".repeat(Form.MAX_FIELDS).getBytes(StandardCharsets.UTF_8)))
                .isPresent();
        assertThat(Form.read("a[]=1&".repeat(Form.MAX_FIELDS + 1).getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }

    @Test
    void quotesLabelsForTheShell() {
        assertThat(CommandLines.quoted("web-1")).isEqualTo("web-1");
        assertThat(CommandLines.quoted("it's $(id)\n")).isEqualTo("'it'\\''s $(id)'");
    }

    @Test
    void everyMechanismHasAFamily() {
        assertThat(Mechanism.values()).noneMatch(each -> MechanismFamily.named(each.name()) == MechanismFamily.OTHER);
        assertThat(MechanismFamily.named("SHA256_RSA_PKCS")).isEqualTo(MechanismFamily.RSA);
    }

    @Test
    void listsTheSeriousProblemsOfTokensFirst() throws IOException {
        String slots = """
                [{"slot":0,"answers":true,"token":{"initialized":true,"label":"a","maxSessions":9,"soPin":{},
                  "userPin":{"set":true,"failures":2}}},
                 {"slot":1,"answers":true,"token":{"initialized":true,"label":"b","maxSessions":9,"soPin":{},"userPin":{"set":true}}},
                 {"slot":2,"answers":true,"token":{"initialized":false}},
                 {"slot":3,"answers":false}]""";

        assertThat(TokenProblem.of(
                        ApiJson.MAPPER.readerForListOf(SlotView.class).readValue(slots)))
                .containsExactly(
                        new TokenProblem(3, "Slot 3", true, "unreachable"),
                        new TokenProblem(0, "a", false, "2 wrong PINs"));
    }
}
