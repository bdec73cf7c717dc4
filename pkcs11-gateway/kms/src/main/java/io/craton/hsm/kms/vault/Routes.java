package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.vault.VaultRequest.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The routes of one secrets engine. In a pattern, {@code {type}} stands for one segment, {@code {version:REGEX}} for a
 * certain one, {@code {name}} for one or more, and {@code {path...}} for all remaining ones. Their values become
 * parameters that override the body, as in Vault. Of the routes that leave the name shortest, the first one
 * wins. Thread-safe once all routes are added.
 */
public final class Routes {
    private static final String REST = "...}";
    private static final String NAME = "{name}";

    public interface Handler {
        Reply handle(VaultCall call);
    }

    /** @param name for the audit log */
    private record Route(String name, Operation operation, List<String> pattern, Handler handler) {
        int slashesInName(List<String> path) {
            return path.size() > pattern.size() && pattern.contains(NAME) ? path.size() - pattern.size() : 0;
        }

        /** The path with the name as one segment. */
        List<String> withWholeName(List<String> path) {
            int slashes = slashesInName(path);
            if (slashes == 0) {
                return path;
            }
            List<String> joined = new ArrayList<>(path);
            int at = pattern.indexOf(NAME);
            List<String> segments = joined.subList(at, at + slashes + 1);
            String whole = String.join("/", segments);
            segments.clear();
            segments.add(whole);
            return joined;
        }
    }

    private final String type;
    private final List<Route> routes = new ArrayList<>();

    /** @param type the {@code mount_type} in responses */
    public Routes(String type) {
        this.type = type;
    }

    public Routes read(String pattern, Handler handler) {
        return add(Operation.READ, pattern, handler);
    }

    public Routes list(String pattern, Handler handler) {
        return add(Operation.LIST, pattern, handler);
    }

    public Routes scan(String pattern, Handler handler) {
        return add(Operation.SCAN, pattern, handler);
    }

    public Routes write(String pattern, Handler handler) {
        return add(Operation.WRITE, pattern, handler);
    }

    public Routes patch(String pattern, Handler handler) {
        return add(Operation.PATCH, pattern, handler);
    }

    public Routes delete(String pattern, Handler handler) {
        return add(Operation.DELETE, pattern, handler);
    }

    private Routes add(Operation operation, String pattern, Handler handler) {
        String name = operation.name().toLowerCase(Locale.ROOT) + " " + pattern.replaceAll(":[^}]*", "");
        routes.add(new Route(name, operation, List.of(pattern.split("/", -1)), handler));
        return this;
    }

    /**
     * Carries out a request. Empty if no route has its path.
     *
     * @param application null for paths that need no credential
     * @param mount null if the patterns start at the root, and not after the mount
     */
    public Optional<KmsResponse> answer(
            VaultRequest request, @Nullable Authenticated application, @Nullable Mount mount) {
        List<String> path =
                request.path().subList(mount == null ? 0 : 1, request.path().size());
        List<Route> matching = routes.stream()
                .filter(it -> matches(it.pattern(), it.withWholeName(path)))
                .toList();
        int fewest =
                matching.stream().mapToInt(it -> it.slashesInName(path)).min().orElse(0);
        for (Route route : matching) {
            if (route.operation() == request.operation() && route.slashesInName(path) == fewest) {
                RequestTrace.noteCall(route.name());
                VaultCall call = new VaultCall(
                        request, parameters(request, route, route.withWholeName(path)), application, mount);
                Reply reply = route.handler().handle(call);
                return Optional.of(reply.response(type, call.warnings(reply)));
            }
        }
        return matching.isEmpty() ? Optional.empty() : Optional.of(VaultErrors.response(405, "unsupported operation"));
    }

    private static boolean matches(List<String> pattern, List<String> path) {
        if (path.size() != pattern.size()
                && (path.size() < pattern.size() || !pattern.getLast().endsWith(REST))) {
            return false;
        }
        for (int i = 0; i < pattern.size(); i++) {
            if (!matches(pattern.get(i), path.get(i))) {
                return false;
            }
        }
        // Only the rest of a path may end with a slash.
        return !path.get(pattern.size() - 1).isEmpty();
    }

    private static boolean matches(String wanted, String segment) {
        if (!wanted.startsWith("{")) {
            return wanted.equals(segment);
        }
        int colon = wanted.indexOf(':');
        return colon < 0 || segment.matches(wanted.substring(colon + 1, wanted.length() - 1));
    }

    private static Parameters parameters(VaultRequest request, Route route, List<String> path) {
        ObjectNode members = request.members();
        Parameters parameters = new Parameters(members);
        for (int i = 0; i < route.pattern().size(); i++) {
            String segment = route.pattern().get(i);
            if (segment.startsWith("{")) {
                boolean isRest = segment.endsWith(REST);
                String name = segment.substring(1, segment.length() - (isRest ? REST.length() : 1))
                        .split(":", 2)[0];
                members.put(name, isRest ? String.join("/", path.subList(i, path.size())) : path.get(i));
                parameters.ignore(name);
            }
        }
        return parameters;
    }
}
