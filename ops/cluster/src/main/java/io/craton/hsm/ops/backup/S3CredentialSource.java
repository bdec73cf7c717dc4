package io.craton.hsm.ops.backup;

import com.github.davidmoten.aws.lw.client.Credentials;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The credentials for the bucket: from the configured file, or else from the first source that is set up, in the order
 * of the AWS SDKs. If that source fails, no other one is tried. Thread-safe.
 */
final class S3CredentialSource {
    /** The services offer new credentials at least this long before the old ones expire. */
    static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

    private final BackupSettings.S3 settings;
    private final Map<String, String> environment;
    private final InstantSource clock;
    private volatile S3Roles.@Nullable Temporary cached;

    S3CredentialSource(BackupSettings.S3 settings, Map<String, String> environment, InstantSource clock) {
        this.settings = settings;
        this.environment = environment;
        this.clock = clock;
    }

    /** May ask a service, and then blocks. */
    Credentials get() throws IOException {
        if (settings.credentialsFile().isPresent()) {
            return S3Credentials.read(settings.credentialsFile().get());
        }
        S3Roles roles = new S3Roles(settings, environment);
        Optional<String> id = roles.variable("AWS_ACCESS_KEY_ID");
        if (id.isPresent()) {
            return S3Roles.credentials(
                    id,
                    roles.variable("AWS_SECRET_ACCESS_KEY"),
                    roles.variable("AWS_SESSION_TOKEN"),
                    "the environment");
        }
        S3Roles.Temporary known = cached;
        if (known == null || !clock.instant().plus(RENEWAL_MARGIN).isBefore(known.expires())) {
            known = roles.fetch();
            cached = known;
        }
        return known.credentials();
    }
}
