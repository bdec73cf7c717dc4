package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.craton.hsm.ops.backup.HttpMock.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store lists every backup, or fails. */
class BackupListingTest {
    private static BackupName backup(int number) {
        return new BackupName("prod", Instant.parse("2020-01-01T00:00:00Z").plusSeconds(number));
    }

    /** The token has characters that XML and URLs escape. */
    private static String page(int number, boolean isLast, IntStream backups) {
        return "<ListBucketResult xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><IsTruncated>" + !isLast
                + "</IsTruncated>"
                + (isLast ? "" : "<NextContinuationToken>a&amp;+/=" + (number + 1) + "</NextContinuationToken>")
                + backups.mapToObj(it -> "<Contents><Key>hsm/" + backup(it) + "</Key><Size>7</Size></Contents>")
                        .collect(Collectors.joining())
                + "</ListBucketResult>";
    }

    private static List<BackupStore.Entry> list(IntFunction<String> pages) throws IOException {
        try (HttpMock s3 = HttpMock.plain(request -> Reply.ok(pages.apply(Integer.parseInt(
                request.fields().getOrDefault("continuation-token", "0").replace("a&+/=", "")))))) {
            return new S3Store(s3.bucket(Optional.empty()), HttpMock.ACCESS_KEY).newestFirst("prod");
        }
    }

    @Test
    void findsTheNewestBackupBehindManyShortAndEmptyPages() throws IOException {
        List<BackupStore.Entry> all = list(at -> page(at, at == 60, at % 2 == 0 ? IntStream.of(at) : IntStream.of()));

        assertThat(all).hasSize(31).first().isEqualTo(new BackupStore.Entry(backup(60), 7));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
                "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>1</NextContinuationToken></ListBucketResult>",
                "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>hsm/prod-2",
                "<ListBucketResult><Contents><Key>hsm/prod-20260101T000000.000Z.backup</Key></Contents></ListBucketResult>",
                "<!DOCTYPE a [<!ENTITY b 'false'>]><ListBucketResult><IsTruncated>&b;</IsTruncated></ListBucketResult>",
                "<Error><Code>InternalError</Code></Error>"
            })
    void failsIfALaterPageIsIncompleteOrLeadsNowhere(String second) {
        assertThatIOException().isThrownBy(() -> list(at -> at == 0 ? page(0, false, IntStream.of(0)) : second));
    }

    @Test
    @Tag("full")
    void listsUpToItsLimitAndFailsBeyond() throws IOException {
        assertThat(listOf(BackupStore.MAX_LISTED)).hasSize(BackupStore.MAX_LISTED);
        assertThatIOException()
                .isThrownBy(() -> listOf(BackupStore.MAX_LISTED + 1))
                .withMessageContaining("more than " + BackupStore.MAX_LISTED + " backups");
    }

    private static List<BackupStore.Entry> listOf(int count) throws IOException {
        return list(at ->
                page(at, (at + 1) * 1_000 >= count, IntStream.range(at * 1_000, Math.min(count, (at + 1) * 1_000))));
    }

    @Test
    @Tag("full")
    void findsTheNewestBackupInALargeDirectory(@TempDir Path directory) throws IOException {
        for (int number = 0; number <= 50_000; number++) {
            Files.createFile(directory.resolve(backup(number).toString()));
        }

        assertThat(new DirectoryStore(directory).list("prod")).hasSize(50_001);
    }

    @Test
    void failsIfABackupInADirectoryCannotBeExamined(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve(backup(0).toString()));
        Path newest = directory.resolve(backup(1).toString());
        Files.createSymbolicLink(newest, newest);

        assertThatIOException().isThrownBy(() -> new DirectoryStore(directory).list("prod"));
    }
}
