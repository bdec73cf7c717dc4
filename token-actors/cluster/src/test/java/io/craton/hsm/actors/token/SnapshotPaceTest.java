package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseCount;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SnapshotPaceTest {
    @Test
    void writesTheSnapshotOfFewLargeObjectsAsSeldomAsThatOfManySmallOnes() {
        TokenEvent small = new TokenEvent.EncryptionsReserved(Octets.EMPTY, 0, 1);
        SnapshotPace pace = new SnapshotPace();

        assertThat(LongStream.rangeClosed(1, 5_000)
                        .filter(number -> pace.isDue(TokenState.blank(new SlotId(0)), small, number, 128L << 20)))
                .containsExactly(4_096L);
    }

    @Test
    void replacesLargeEventsWithASnapshotBeforeTheyMakeTheJournalLarge() {
        int events = 16;
        Octets content = Octets.wrap(new byte[(int) SnapshotPace.WRITTEN_BYTES / events]);
        TokenEvent large = new TokenEvent.KeyRotated(
                List.of(new StoredObject(ObjectHandle.ofToken(1), Octets.EMPTY, false, content, Optional.empty())),
                List.of(),
                Optional.empty());
        SnapshotPace pace = new SnapshotPace();

        for (int number = 1; number <= 2 * events; number++) {
            pace.applied(large);
            assertThat(pace.isDue(TokenState.blank(new SlotId(0)), large, number, 0))
                    .isEqualTo(number % events == 0);
            assertThat(pace.compacts()).isEqualTo(number % events == 0);
        }
    }

    @Test
    void asksForASnapshotAfterAFewLargeReports() {
        UsageReport.Entry entry = new UsageReport.Entry(
                ObjectHandle.ofToken(1), new UseCount(1, new UserAndTime(new KeyUser("web", false), 0)));
        TokenEvent report = new TokenEvent.UsesReported(
                new UsageReport("n1/00", 1, Collections.nCopies(UsageLimits.MAX_REPORT_ENTRIES, entry)));
        int reports = SnapshotPace.REPORTED_ENTRIES / UsageLimits.MAX_REPORT_ENTRIES;
        SnapshotPace pace = new SnapshotPace();

        for (int number = 1; number <= 2 * reports; number++) {
            pace.applied(report);
            assertThat(pace.isDue(TokenState.blank(new SlotId(0)), report, number, 0))
                    .isEqualTo(number % reports == 0);
        }
    }
}
