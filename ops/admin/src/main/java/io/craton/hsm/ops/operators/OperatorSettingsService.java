package io.craton.hsm.ops.operators;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator settings in force on this node. Each use checks whether the local replica has changed, so a change
 * applies to the next request. Without a majority, the last known settings apply; a copy in the data directory keeps
 * them across restarts. The configuration file applies only until the cluster has imported one. Thread-safe.
 */
public final class OperatorSettingsService {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorSettingsService.class);
    private static final String COPY = "operator-settings";

    /** Keeps the stored copy current on a node that receives no requests. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** After a failed read, requests use the last known settings for this long, and do not wait. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private final FileSettings file;
    private final Path configurationFile;
    private final Path copy;
    private final ProviderSecrets secrets;
    private final OperatorTrail trail;
    private final OperatorCertificateService certificates;

    /** Null while the node starts or rejoins the cluster. */
    private volatile @Nullable SettingsStore store;

    private volatile AccessRules rules;
    private volatile long retryNanos = System.nanoTime();

    /** Whether {@link #rules} came from the cluster. The copy may have a higher revision than a restored cluster. */
    private volatile boolean confirmed;

    /**
     * @throws IOException with a one-line message if the stored copy is unusable
     * @throws IllegalArgumentException with a one-line message if the settings in the file are unusable
     */
    public OperatorSettingsService(NodeConfiguration configuration, ClusterKey key, OperatorTrail trail)
            throws IOException {
        this.file = new FileSettings(configuration);
        this.configurationFile = configuration.file();
        this.copy = configuration.node().dataDirectory().resolve(COPY);
        this.secrets = new ProviderSecrets(key);
        this.trail = trail;
        this.certificates = new OperatorCertificateService(configuration.node().dataDirectory());
        this.rules = new AccessRules(new CheckedFile(copy)
                .read(OperatorSettingsCodec.MAX_BYTES)
                .map(OperatorSettingsCodec::decode)
                .orElseGet(file::settings));
    }

    /** Ends the use of a store. */
    public interface Following extends AutoCloseable {
        @Override
        void close();
    }

    /** Uses {@code agreed} until the result is closed. */
    public Following follow(SettingsStore agreed) {
        store = agreed;
        ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("craton-operator-settings").factory());
        long every = POLL_INTERVAL.toMillis();
        var _ = poller.scheduleWithFixedDelay(this::current, every, every, TimeUnit.MILLISECONDS);
        return () -> {
            store = null;
            poller.shutdownNow();
        };
    }

    /** The settings in force. Blocks briefly if the cluster's state has changed. */
    public AccessRules current() {
        SettingsStore agreed = store;
        if (agreed != null && System.nanoTime() - retryNanos >= 0) {
            try {
                adopt(recentOrImported(agreed));
            } catch (OperatorStateUnavailableException e) {
                LOG.debug("cannot read the operator settings: {}", e.getMessage());
                retryNanos = System.nanoTime() + RETRY_DELAY.toNanos();
            } catch (RuntimeException e) {
                LOG.error("cannot read or import the operator settings: {}", e.toString());
                retryNanos = System.nanoTime() + POLL_INTERVAL.toNanos();
            }
        }
        return rules;
    }

    /**
     * The settings with every acknowledged change, even if this node's replica lags or was cut off.
     *
     * @throws OperatorStateUnavailableException if the settings are replicated and cannot be read
     */
    public AccessRules latest() {
        if (current().revision() > 0) {
            adopt(requireStore().latest());
        }
        return rules;
    }

    /**
     * The latest settings, for a change of the certificates that depends on them. A concurrent change of the settings is
     * either included, or decided again.
     *
     * @throws OperatorStateUnavailableException if the settings are replicated and cannot be read
     */
    public AccessRules fence() {
        return current().revision() > 0 ? new AccessRules(requireStore().fence()) : rules;
    }

    private SettingsStore requireStore() {
        SettingsStore agreed = store;
        if (agreed == null) {
            throw unavailable("this node is starting or rejoining the cluster");
        }
        return agreed;
    }

    /** The settings that this node read last. Does not block. */
    public AccessRules lastKnown() {
        return rules;
    }

    private OperatorSettings recentOrImported(SettingsStore agreed) {
        OperatorSettings recent = agreed.recent();
        return recent.revision() == 0 ? importFile(agreed) : recent;
    }

    private OperatorSettings importFile(SettingsStore agreed) {
        if (file.isEmpty()) {
            return OperatorSettings.BLANK;
        }
        AtomicBoolean isFirst = new AtomicBoolean();
        OperatorSettings settings = agreed.change(now -> {
            isFirst.set(now.revision() == 0);
            return isFirst.get() ? file.imported(secrets) : now;
        });
        if (isFirst.get()) {
            LOG.info(
                    "imported roles, sign-in settings and approval rules from {}; from now on, change them with"
                            + " craton-admin",
                    configurationFile);
            trail.byItself(AuditAction.of(
                    "ImportOperatorSettings",
                    AuditAction.detail("providers", settings.providers().size()),
                    AuditAction.detail("assignments", settings.roles().size()),
                    AuditAction.detail(
                            "approvalRules", settings.approvals().approvers().size())));
        }
        return settings;
    }

    private boolean isNew(OperatorSettings settings) {
        return !confirmed || settings.revision() > rules.revision();
    }

    private void adopt(OperatorSettings settings) {
        if (!isNew(settings)) {
            return;
        }
        synchronized (this) {
            if (!isNew(settings)) {
                return;
            }
            if (!confirmed && file.differsFrom(settings)) {
                LOG.warn(
                        "ignoring admin.operators.roles, sign-in and approvals in {}: they differ from the cluster's"
                                + " settings. Change those with craton-admin, and remove them from the file",
                        configurationFile);
            }
            rules = new AccessRules(settings);
            confirmed = true;
            if (settings.revision() > 0) {
                keepCopy(settings);
            }
        }
    }

    private void keepCopy(OperatorSettings settings) {
        try {
            new CheckedFile(copy).write(OperatorSettingsCodec.encode(settings));
        } catch (IOException e) {
            LOG.warn(
                    "cannot write {}; after a restart without a majority, older settings apply: {}",
                    copy,
                    e.toString());
        }
    }

    /**
     * Commits a change. It is in force on this node when this returns.
     *
     * @param edit returns the changed settings with the revision of its argument; may throw to refuse the change
     * @return false if there was nothing to change
     * @throws OperatorStateUnavailableException if the settings cannot be changed now
     */
    public boolean change(UnaryOperator<OperatorSettings> edit) {
        SettingsStore agreed = requireStore();
        if (agreed.recent().revision() == 0) {
            adopt(importFile(agreed));
        }
        AtomicBoolean changed = new AtomicBoolean();
        adopt(agreed.change(now -> {
            OperatorSettings edited = edit.apply(now);
            changed.set(!edited.equals(now));
            return changed.get() ? edited.next() : now;
        }));
        return changed.get();
    }

    private static OperatorStateUnavailableException unavailable(String cause) {
        return new OperatorStateUnavailableException(cause, new IllegalStateException(cause));
    }

    public OperatorCertificateService certificates() {
        return certificates;
    }

    public ProviderSecrets secrets() {
        return secrets;
    }

    /**
     * Creates a client for a provider, without connecting to it. The caller closes it.
     *
     * @throws IllegalArgumentException with a one-line message if the settings or the secret are unusable
     */
    public ProviderClient open(ProviderDefinition provider) {
        return ProviderClient.open(
                provider,
                provider.sealedSecret().isEmpty()
                        ? SecretMemory.ofProcess().take(file.secret(provider.name()))
                        : secrets.open(provider));
    }
}
