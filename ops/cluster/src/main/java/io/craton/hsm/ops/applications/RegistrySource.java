package io.craton.hsm.ops.applications;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.auth.application.Application;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.ApplicationCodec;
import io.craton.hsm.core.application.ApplicationEvent;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the applications that are valid in the cluster. In a new cluster, the first node to read them imports its
 * configuration file into the registry. Thread-safe.
 */
final class RegistrySource {
    private static final String AUTHOR = "configuration file";
    private static final Logger LOG = LoggerFactory.getLogger(RegistrySource.class);

    private final AgreedState<ApplicationRegistry, ApplicationEvent> state;
    private final List<Application> configured;
    private final String node;
    private final Clock clock;

    /** The entries of the file, with revision 0. */
    private final ApplicationRegistry file;

    private final AtomicBoolean isFileReported = new AtomicBoolean();

    RegistrySource(
            AgreedState<ApplicationRegistry, ApplicationEvent> state,
            List<Application> configured,
            String node,
            Clock clock) {
        this.state = state;
        this.configured = configured;
        this.node = node;
        this.clock = clock;
        this.file = of(configured);
    }

    /** The entries of a file and their digest, with revision 0. */
    private static ApplicationRegistry of(List<Application> configured) {
        ApplicationRegistry entries = new ApplicationRegistry(
                0, Application.imported(configured, new Author(AUTHOR, 0)), ApplicationRegistry.BLANK.fileDigest());
        return new ApplicationRegistry(
                0, entries.applications(), Octets.wrap(Sha256.newDigest().digest(ApplicationCodec.encode(entries))));
    }

    /** What this node's replica has. It may be outdated. If it cannot be read, nobody is admitted. */
    ApplicationRegistry local(Consensus consensus) {
        try {
            ApplicationRegistry registry = ApplicationService.KIND.inReplica(consensus);
            return registry.isImported() ? registry : file;
        } catch (RuntimeException e) {
            LOG.debug("cannot read the applications from the local replica: {}", e.toString());
            return ApplicationRegistry.BLANK;
        }
    }

    /** Includes every change that was acknowledged before the call. */
    ApplicationRegistry read(Duration timeout) throws UnavailableException {
        ApplicationRegistry registry = state.refresh(timeout);
        if (!registry.isImported()) {
            return importFile(timeout);
        }
        if (!configured.isEmpty()
                && !registry.fileDigest().equals(file.fileDigest())
                && !isFileReported.getAndSet(true)) {
            LOG.warn("ignoring gateway.applications: the cluster has already imported a different list; change"
                    + " applications with 'craton-admin application', and remove the setting");
        }
        return registry;
    }

    private ApplicationRegistry importFile(Duration timeout) throws UnavailableException {
        ApplicationEvent imported = new ApplicationEvent.Imported(
                Application.imported(configured, new Author(AUTHOR + " of " + node, clock.millis())),
                file.fileDigest());
        if (!ApplicationMachine.fits(ApplicationRegistry.BLANK.after(imported))) {
            if (!isFileReported.getAndSet(true)) {
                LOG.error("gateway.applications is too large to be imported; shorten it and restart this node");
            }
            return file;
        }
        if (state.change(
                timeout, now -> new Change<>(now.isImported() ? List.of() : List.of(imported), !now.isImported()))) {
            LOG.info("imported gateway.applications; from now on, change applications with 'craton-admin application'");
        }
        return read(timeout);
    }
}
