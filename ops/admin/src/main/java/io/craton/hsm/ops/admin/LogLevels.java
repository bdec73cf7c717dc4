package io.craton.hsm.ops.admin;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.time.TimeOfDay;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Changes the log level of a component for a limited time. Thread-safe. */
public final class LogLevels {
    /**
     * The parts of a node whose level can be changed. Other libraries are missing on purpose: at the debug level, the
     * HTTP server and the LDAP client would log PINs and passwords. Ratis sees only encrypted entries.
     */
    public enum Component {
        CRATON("io.craton"),
        GATEWAY("io.craton.hsm.gateway"),
        TOKENS("io.craton.hsm.actors"),
        RAFT("io.craton.hsm.raft"),
        RATIS("org.apache.ratis.server");

        private final String logger;

        Component(String logger) {
            this.logger = logger;
        }
    }

    /** @param normal the level before the first change; null if it was inherited */
    private record Change(@Nullable Level normal, Instant until) {}

    /** The levels of this process. */
    public static final LogLevels PROCESS = new LogLevels((LoggerContext) LoggerFactory.getILoggerFactory());

    private final LoggerContext loggers;
    private final Map<Component, Change> changes = new EnumMap<>(Component.class);

    LogLevels(LoggerContext loggers) {
        this.loggers = loggers;
    }

    public Level level(Component component) {
        return logger(component).getEffectiveLevel();
    }

    /** When the normal level returns; empty if it applies now. */
    public synchronized Optional<Instant> until(Component component) {
        return Optional.ofNullable(changes.get(component)).map(Change::until);
    }

    /** Replaces any earlier change of the component. */
    public synchronized void set(Component component, Level level, Duration duration) {
        reset(component);
        Change change = new Change(
                logger(component).getLevel(), TimeOfDay.CLOCK.instant().plus(duration));
        changes.put(component, change);
        logger(component).setLevel(level);
        Background.after(duration).execute(() -> expire(component, change));
    }

    public synchronized void reset(Component component) {
        Change change = changes.remove(component);
        if (change != null) {
            logger(component).setLevel(change.normal());
        }
    }

    private synchronized void expire(Component component, Change change) {
        if (change.equals(changes.get(component))) {
            reset(component);
        }
    }

    private Logger logger(Component component) {
        return loggers.getLogger(component.logger);
    }
}
