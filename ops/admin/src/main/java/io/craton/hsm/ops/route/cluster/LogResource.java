package io.craton.hsm.ops.route.cluster;

import ch.qos.logback.classic.Level;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.admin.LogLevels;
import io.craton.hsm.ops.admin.LogLevels.Component;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.ComponentLevel;
import io.craton.hsm.ops.api.cluster.NodeApi.LogLevelRequest;
import io.craton.hsm.ops.api.cluster.NodeApi.NodeLog;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Shows and changes the log levels of this node. Uses only local state, so it works without a majority. */
public final class LogResource {
    static final int DEFAULT_MINUTES = 15;
    static final int MAX_MINUTES = 24 * 60;

    private static final String NORMAL = "normal";

    /** There is no level above warnings, so that nobody can silence a node. */
    private static final List<String> LEVELS = List.of("debug", "info", "warn", NORMAL);

    private final String node;

    public LogResource(String node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(NodeApi.LOG_SHOW, _ -> show()), Route.of(NodeApi.LOG_SET_LEVEL, this::set));
    }

    private NodeLog set(ApiCall<LogLevelRequest> call) {
        List<String> names =
                Arrays.stream(Component.values()).map(LogResource::word).toList();
        int index = names.indexOf(call.parameter("component"));
        String level = call.request().level();
        int minutes = Objects.requireNonNullElse(call.request().minutes(), DEFAULT_MINUTES);
        if (index < 0) {
            throw new Refusal(ProblemKind.NOT_FOUND, "The component must be one of: " + String.join(", ", names) + ".");
        }
        if (!LEVELS.contains(level)) {
            throw Refusal.malformed("The level must be one of: " + String.join(", ", LEVELS) + ".");
        }
        if (minutes < 1 || minutes > MAX_MINUTES) {
            throw Refusal.malformed("The duration must be 1 to " + MAX_MINUTES + " minutes.");
        }
        if (level.equals(NORMAL)) {
            LogLevels.PROCESS.reset(Component.values()[index]);
        } else {
            LogLevels.PROCESS.set(Component.values()[index], Level.toLevel(level), Duration.ofMinutes(minutes));
        }
        return show();
    }

    private NodeLog show() {
        return new NodeLog(
                node, Arrays.stream(Component.values()).map(this::show).toList());
    }

    private ComponentLevel show(Component component) {
        return new ComponentLevel(
                word(component),
                word(LogLevels.PROCESS.level(component)),
                LogLevels.PROCESS
                        .until(component)
                        .map(end -> end.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(null));
    }

    private static String word(Object constant) {
        return constant.toString().toLowerCase(Locale.ROOT);
    }
}
