package io.craton.hsm.ops.backup;

import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import io.craton.hsm.ops.backup.BackupStore.Entry;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads all pages of ListObjectsV2, or fails. The keys come in ascending order, so a listing that ended early would
 * lack the newest backups.
 */
final class S3Listing {
    /** A page has up to 1 000 keys, but may have fewer or none. */
    static final int MAX_PAGES = 5_000;

    private static final int MAX_TOKEN_CHARS = 4_096;

    private final S3Connection s3;
    private final BackupSettings.S3 settings;

    S3Listing(S3Connection s3, BackupSettings.S3 settings) {
        this.s3 = s3;
        this.settings = settings;
    }

    /** The wanted backups among those whose names begin with {@code start}. */
    List<Entry> read(String start, Predicate<BackupName> isWanted) throws IOException {
        List<Entry> entries = new ArrayList<>();
        Set<String> tokens = new HashSet<>();
        Optional<String> token = Optional.empty();
        for (int pages = 0; pages < MAX_PAGES; pages++) {
            AwsXml page = page(start, token);
            for (AwsXml object : page.children("Contents")) {
                Optional<BackupName> name = name(object).filter(isWanted);
                if (name.isPresent()) {
                    entries.add(new Entry(name.get(), bytes(object)));
                }
            }
            BackupStore.requireListable(entries.size());
            token = page.text("NextContinuationToken");
            if (!page.text("IsTruncated").map(Boolean::parseBoolean).orElse(token.isPresent())) {
                return entries;
            }
            if (token.isEmpty() || token.get().length() > MAX_TOKEN_CHARS || !tokens.add(token.get())) {
                throw new IOException(settings.bucketUrl() + " has more objects, but gives no way to list them");
            }
        }
        throw new IOException("the listing of " + settings.bucketUrl() + " has more than " + MAX_PAGES + " pages");
    }

    private AwsXml page(String start, Optional<String> token) throws IOException {
        Request request = s3.bucket().query("list-type", "2").query("prefix", settings.prefix() + start);
        token.ifPresent(it -> request.query("continuation-token", it));
        Response response = s3.send(request);
        return AwsXml.parse(response.content(), "ListBucketResult").orElseThrow(() -> s3.refusal(response));
    }

    private Optional<BackupName> name(AwsXml object) {
        return object.text("Key")
                .filter(key -> key.startsWith(settings.prefix()))
                .flatMap(key -> BackupName.parse(key.substring(settings.prefix().length())));
    }

    private long bytes(AwsXml object) throws IOException {
        return object.text("Size")
                .filter(size -> size.matches("\\d{1,18}"))
                .map(Long::parseLong)
                .orElseThrow(() -> new IOException(settings.bucketUrl() + " lists a backup without its size"));
    }
}
