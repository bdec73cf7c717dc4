package io.craton.hsm.ops.config;

import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.RetentionPolicy;
import io.craton.hsm.audit.RetentionPolicy.WhenFull;
import io.craton.hsm.ops.config.NodeConfiguration.Audit;
import io.craton.hsm.ops.config.NodeConfiguration.HttpReceiver;
import io.craton.hsm.ops.config.NodeConfiguration.Syslog;
import java.util.List;
import java.util.Optional;

/** Reads the {@code audit} section. */
final class AuditSection {
    /** The default port for syslog over TLS (RFC 5425). */
    private static final int SYSLOG_PORT = 6514;

    private static final long MEGABYTE = 1024 * 1024;

    private static final int MIN_MEGABYTES = (int) (RetentionPolicy.MIN_BYTES / MEGABYTE);

    private static final String BEFORE_REPLY = "before-reply";

    private AuditSection() {}

    static Audit read(Section section) {
        Audit audit = new Audit(
                keyUses(section),
                section.flag("key-labels", true),
                retention(section),
                section.has("syslog") ? Optional.of(syslog(section.section("syslog"))) : Optional.empty(),
                receiver(section, "open-telemetry"),
                section.has("checkpoint-file")
                        ? Optional.of(NodeConfigurationReader.orAbsent(section.path("checkpoint-file")))
                        : Optional.empty(),
                receiver(section, "witness"));
        section.refuseUnknownKeys();
        return audit;
    }

    private static RetentionPolicy retention(Section section) {
        WhenFull whenFull =
                switch (section.word("when-full", List.of("alert-and-delete", "delete", "stop"), "alert-and-delete")) {
                    case "delete" -> WhenFull.DELETE;
                    case "stop" -> WhenFull.STOP;
                    default -> WhenFull.ALERT_AND_DELETE;
                };
        if (whenFull == WhenFull.STOP && section.has("keep-megabytes")) {
            section.refuse("keep-megabytes", "cannot be combined with when-full = stop, which keeps all records");
        }
        return new RetentionPolicy(
                section.integer("keep-megabytes", MIN_MEGABYTES, Integer.MAX_VALUE, 0) * MEGABYTE,
                whenFull,
                section.flag("keep-unconfirmed", false));
    }

    private static KeyUseAuditMode keyUses(Section section) {
        boolean wait = section.word("durability", List.of("batched", BEFORE_REPLY), "batched")
                .equals(BEFORE_REPLY);
        if (!section.flag("key-uses", true)) {
            return wait ? KeyUseAuditMode.LEFT_OUT_CHANGES_BEFORE_REPLY : KeyUseAuditMode.LEFT_OUT;
        }
        return wait ? KeyUseAuditMode.BEFORE_REPLY : KeyUseAuditMode.BATCHED;
    }

    static Optional<HttpReceiver> receiver(Section section, String key) {
        if (!section.has(key)) {
            return Optional.empty();
        }
        Section subsection = section.section(key);
        HttpReceiver receiver = new HttpReceiver(
                OpenIdSection.address(subsection, "url"),
                subsection.has("authorities")
                        ? Optional.of(NodeConfigurationReader.checked(
                                subsection, "authorities", subsection.path("authorities"), FileChecks::certificate))
                        : Optional.empty());
        subsection.refuseUnknownKeys();
        return Optional.of(receiver);
    }

    private static Syslog syslog(Section section) {
        Syslog syslog = new Syslog(
                section.string("host", "a host name or an address"),
                section.integer("port", 1, 65_535, SYSLOG_PORT),
                NodeConfigurationReader.checked(
                        section, "authorities", section.path("authorities"), FileChecks::certificate));
        section.refuseUnknownKeys();
        return syslog;
    }
}
