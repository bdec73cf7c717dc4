package io.craton.hsm.ops.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a cluster backup, such as {@code prod-20261121T222501.113Z.backup}. Files with other names are never
 * listed or deleted.
 *
 * @param created to the millisecond
 */
public record BackupName(String cluster, Instant created) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'")
            .withResolverStyle(ResolverStyle.STRICT)
            .withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("([a-z0-9-]{1,32})-(\\d{8}T\\d{6}\\.\\d{3}Z)\\.backup");

    public BackupName {
        created = created.truncatedTo(ChronoUnit.MILLIS);
    }

    public static Optional<BackupName> parse(String text) {
        Matcher name = NAME.matcher(text);
        try {
            return name.matches()
                    ? Optional.of(new BackupName(name.group(1), TIME.parse(name.group(2), Instant::from)))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Detects an authentic backup that was put in the place of another one. */
    void require(Manifest manifest) throws BackupException {
        if (!equals(new BackupName(manifest.cluster(), Instant.parse(manifest.created())))) {
            throw new BackupException(this + " was replaced: it contains the backup of " + manifest.cluster() + " from "
                    + manifest.created());
        }
    }

    @Override
    public String toString() {
        return cluster + "-" + TIME.format(created) + ".backup";
    }
}
