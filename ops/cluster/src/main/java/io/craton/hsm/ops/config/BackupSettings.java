package io.craton.hsm.ops.config;

import io.craton.hsm.auth.oidc.OidcSettings;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code backup} section: where cluster backups are stored.
 *
 * @param directory unused if {@code s3} is present
 * @param allowsTokenBackups whether this node makes backups of single tokens
 */
public record BackupSettings(Path directory, Optional<S3> s3, boolean allowsTokenBackups) {
    /**
     * @param prefix empty, or ends with a slash
     * @param credentialsFile empty for the credentials of the environment or of a role
     * @param metadataUrl the service with the credentials of a container's or an instance's role; it has no default
     * @param authorities empty for those of the Java runtime
     * @param timeout of one request
     */
    public record S3(
            URI url,
            String bucket,
            String prefix,
            String region,
            boolean isPathStyle,
            Optional<Path> credentialsFile,
            Optional<URI> metadataUrl,
            Optional<Path> authorities,
            Duration timeout) {
        /** Ends with a slash. Has no default port, which would be signed but not sent. */
        public String bucketUrl() {
            int defaultPort = url.getScheme().equals("https") ? 443 : 80;
            String host =
                    url.getHost() + (url.getPort() < 0 || url.getPort() == defaultPort ? "" : ":" + url.getPort());
            return url.getScheme() + "://" + (isPathStyle ? host + "/" + bucket : bucket + "." + host) + "/";
        }
    }

    /** Whether credentials may be exchanged with this address: https, or http on a loopback address. */
    public static boolean isServiceUrl(URI url) {
        return OidcSettings.isSafe(url);
    }

    /** As {@link #isServiceUrl}, and also http on the addresses that clouds keep for their metadata services. */
    public static boolean isMetadataUrl(URI url) {
        if (isServiceUrl(url)) {
            return true;
        }
        if (!"http".equals(url.getScheme()) || url.getHost() == null || url.getUserInfo() != null) {
            return false;
        }
        try {
            InetAddress address = InetAddress.ofLiteral(url.getHost());
            return address.isLinkLocalAddress() || address.getHostAddress().startsWith("fd00:ec2:");
        } catch (IllegalArgumentException e) {
            return url.getHost().equals("localhost");
        }
    }

    /** The directory for backups that stay on the node. */
    public static Path localDirectory(Path dataDirectory) {
        return dataDirectory.resolve("backups");
    }

    /**
     * Why the node could not write to its backup directory. May wait for a network file system.
     *
     * @param sandbox the only directories that the service may write to; empty if it has no such limit
     */
    public Optional<String> directoryProblem(List<Path> sandbox) {
        if (s3.isPresent()) {
            return Optional.empty();
        }
        if (!sandbox.isEmpty() && sandbox.stream().noneMatch(directory.normalize()::startsWith)) {
            return Optional.of("the service may not write to " + directory + "; " + sandboxAdvice(directory));
        }
        Path existing = directory;
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return Files.isDirectory(existing) && Files.isWritable(existing)
                ? Optional.empty()
                : Optional.of("the user of the node cannot write to " + directory + "; create it with that owner");
    }

    /** The next step if the sandbox of systemd makes a directory read-only. */
    public static String sandboxAdvice(Path directory) {
        return "add ReadWritePaths=" + directory
                + " under [Service] with 'systemctl edit craton-hsm', and restart the node";
    }

    static BackupSettings read(Section section, Path dataDirectory) {
        if (section.has("s3") && section.has("directory")) {
            section.refuse("directory", "expected either directory or s3, not both");
        }
        BackupSettings settings = new BackupSettings(
                NodeConfigurationReader.orAbsent(section.path("directory", localDirectory(dataDirectory))),
                section.has("s3") ? Optional.of(s3(section.section("s3"))) : Optional.empty(),
                section.flag("token-backups", false));
        section.refuseUnknownKeys();
        return settings;
    }

    private static S3 s3(Section section) {
        URI url = OpenIdSection.address(section, "url");
        if (url.getHost() != null && (url.getPath().length() > 1 || url.getQuery() != null)) {
            section.refuse("url", "expected a URL without a path; the bucket has its own setting");
        }
        String prefix = section.has("prefix")
                ? matching(
                        section,
                        "prefix",
                        "([\\w-][\\w.-]{0,63}/){0,7}[\\w-][\\w.-]{0,63}/?",
                        "a path such as hsm/prod",
                        null)
                : "";
        S3 s3 = new S3(
                url,
                matching(section, "bucket", "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", "the name of a bucket", null),
                prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/",
                matching(section, "region", "[\\w-]{1,64}", "a region", "us-east-1"),
                section.flag("path-style", true),
                section.has("credentials-file")
                        ? Optional.of(NodeConfigurationReader.checked(
                                section,
                                "credentials-file",
                                section.path("credentials-file"),
                                FileChecks::secretOfSetting))
                        : Optional.empty(),
                section.has("metadata-url") ? metadataUrl(section) : Optional.empty(),
                section.has("authorities")
                        ? Optional.of(NodeConfigurationReader.checked(
                                section, "authorities", section.path("authorities"), FileChecks::certificate))
                        : Optional.empty(),
                Duration.ofSeconds(section.integer("timeout-seconds", 1, 3_600, 60)));
        section.refuseUnknownKeys();
        return s3;
    }

    private static Optional<URI> metadataUrl(Section section) {
        String expected = "a URL without a path: https, or http with a link-local or loopback address";
        if (section.has("credentials-file")) {
            section.refuse("metadata-url", "expected either credentials-file or metadata-url, not both");
        }
        try {
            URI url = new URI(section.string("metadata-url", expected));
            if (isMetadataUrl(url) && url.getPath().length() <= 1 && url.getQuery() == null) {
                return Optional.of(url);
            }
            section.refuse("metadata-url", "expected " + expected);
        } catch (URISyntaxException e) {
            section.refuse("metadata-url", "expected " + expected + ": " + e.getReason());
        }
        return Optional.empty();
    }

    /** @param whenAbsent null if the setting has no default */
    private static String matching(
            Section section, String key, String pattern, String expected, @Nullable String whenAbsent) {
        String text = whenAbsent == null ? section.string(key, expected) : section.string(key, expected, whenAbsent);
        if (!text.isEmpty() && !text.matches(pattern)) {
            section.refuse(key, "expected " + expected);
        }
        return text;
    }
}
