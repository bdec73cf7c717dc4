package io.craton.hsm.ops.jmx;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.OperatorInterface;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.management.remote.MBeanServerForwarder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes and logs every remote call before it reaches the MBean server. Reads are logged at debug level, operations
 * and refusals at info level. Everything that is not listed here is refused: domains other than {@code craton}, {@code
 * java.lang} and {@code java.nio}, operations other than the {@link ClusterOperations}, setting attributes, and
 * creating or removing MBeans. Thread-safe.
 */
final class CallGuard implements InvocationHandler {
    static final Logger CALLS = LoggerFactory.getLogger("io.craton.hsm.jmx.calls");
    private static final Set<String> READABLE = Set.of(Names.DOMAIN, "java.lang", "java.nio");
    private static final String FORBIDDEN = "Permission denied: this call is not available over JMX.";
    private static final int MAX_LOGGED_CHARS = 200;
    private static final int LOGGED_ARGUMENTS = 3;

    private static final Set<String> BEAN_READS =
            Set.of("getAttribute", "getAttributes", "getMBeanInfo", "isRegistered");

    /** The JMX client library also calls these on the delegate MBean when a client adds a listener. */
    private static final Set<String> LISTENING =
            Set.of("addNotificationListener", "removeNotificationListener", "isInstanceOf", "getObjectInstance");

    private static final Set<String> QUERIES = Set.of("queryNames", "queryMBeans");
    private static final Set<String> WITHOUT_NAME = Set.of("getDefaultDomain", "getDomains", "getMBeanCount");

    /** Not remote operations: the connector calls these to deserialize arguments. */
    private static final Set<String> LOADERS =
            Set.of("getClassLoader", "getClassLoaderFor", "getClassLoaderRepository");

    private final Supplier<Operator> caller;
    private final OperatorTrail trail;
    private final ClusterOperations operations;
    private volatile @Nullable MBeanServer next;

    private CallGuard(Supplier<Operator> caller, OperatorTrail trail, ClusterOperations operations) {
        this.caller = caller;
        this.trail = trail;
        this.operations = operations;
    }

    /**
     * @param caller returns the operator whose call the current thread executes, or throws a {@link SecurityException}
     */
    static MBeanServerForwarder before(
            MBeanServer server, Supplier<Operator> caller, OperatorTrail trail, ClusterOperations operations) {
        MBeanServerForwarder guarded = (MBeanServerForwarder) Proxy.newProxyInstance(
                CallGuard.class.getClassLoader(),
                new Class<?>[] {MBeanServerForwarder.class},
                new CallGuard(caller, trail, operations));
        guarded.setMBeanServer(server);
        return guarded;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        @Nullable Object[] given = arguments == null ? new Object[0] : arguments;
        switch (method.getName()) {
            case "setMBeanServer" -> {
                next = (MBeanServer) given[0];
                return null;
            }
            case "getMBeanServer" -> {
                return next;
            }
            // The connector uses the server as the key of its notification buffers.
            case "hashCode" -> {
                return System.identityHashCode(proxy);
            }
            case "equals" -> {
                return proxy == given[0];
            }
            case "toString" -> {
                return "CallGuard";
            }
            default -> {
                // The connector's own threads manage listeners and have no peer.
                if (Peer.current().isEmpty()) {
                    requireConnectorCall(method.getName());
                } else if (LOADERS.contains(method.getName())) {
                    requireExposed(given);
                } else {
                    return authorized(method, given);
                }
                return visible(pass(method, given));
            }
        }
    }

    private static void requireConnectorCall(String method) {
        if (!LISTENING.contains(method) && !QUERIES.contains(method) && !LOADERS.contains(method)) {
            throw new SecurityException(method + " requires a signed-in client");
        }
    }

    /** The connector deserializes arguments before the call. For a forbidden MBean, stop it at that point. */
    private void requireExposed(@Nullable Object[] arguments) {
        if (arguments.length > 0
                && arguments[0] instanceof ObjectName name
                && !READABLE.contains(name.getDomain())
                && !name.equals(MBeanServerDelegate.DELEGATE_NAME)) {
            CALLS.info("{} refused: arguments for {}", caller.get().id(), describe("", arguments));
            throw new SecurityException(FORBIDDEN);
        }
    }

    private @Nullable Object authorized(Method method, @Nullable Object[] arguments) throws Throwable {
        Operator operator = caller.get();
        String call = describe(method.getName(), arguments);
        boolean isOperation = method.getName().equals("invoke");
        if (isOperation
                && Names.CLUSTER.equals(arguments[0])
                && arguments[1] instanceof String name
                && operations.contains(name)) {
            return execute(
                    operator, name, arguments[2] instanceof Object[] values ? Arrays.asList(values) : List.of(), call);
        }
        boolean isRead = isRead(method.getName(), arguments);
        if (isRead && operator.may(Permission.VIEW_STATUS)) {
            CALLS.debug("{}: {}", operator.id(), call);
            return visible(pass(method, arguments));
        }
        if (isOperation) {
            Authentication shown =
                    OperatorInterface.JMX.with(Peer.current().map(Peer::chain).orElse(List.of()));
            trail.refused(
                    new Actor.Person(operator.id().toString(), source(), shown), act(arguments), "NOT_ALLOWED", "");
        }
        CALLS.info("{} refused: {}", operator.id(), call);
        throw new SecurityException(isRead ? PermissionTable.denial(Permission.VIEW_STATUS) : FORBIDDEN);
    }

    /** The administration API checks the permission and writes the audit record. */
    private @Nullable String execute(Operator operator, String name, List<?> arguments, String call) {
        try {
            List<X509Certificate> chain = Peer.current().map(Peer::chain).orElse(List.of());
            String result = operations.invoke(new RouteCaller.Caller(operator, source(), chain), name, arguments);
            CALLS.info("{}: {}: done", operator.id(), call);
            return result;
        } catch (SecurityException e) {
            CALLS.info("{} refused: {}", operator.id(), call);
            throw e;
        } catch (IllegalArgumentException | IllegalStateException e) {
            CALLS.info("{}: {}: failed: {}", operator.id(), call, printable(String.valueOf(e.getMessage())));
            throw new RuntimeMBeanException(e, e.getMessage());
        }
    }

    private static String source() {
        return Peer.current().map(peer -> peer.address().getHostAddress()).orElse("");
    }

    /** The audit event of a forbidden operation. */
    private static AuditAction act(@Nullable Object[] arguments) {
        return AuditAction.of(
                "jmx", AuditAction.detail("call", describe("", arguments).strip()));
    }

    /** Whether the call only reads, and only from MBeans that are exposed. */
    private static boolean isRead(String method, @Nullable Object[] arguments) {
        if (WITHOUT_NAME.contains(method) || QUERIES.contains(method)) {
            return true;
        }
        if (arguments.length == 0 || !(arguments[0] instanceof ObjectName name)) {
            return false;
        }
        boolean listening = LISTENING.contains(method) && !(arguments.length > 1 && arguments[1] instanceof ObjectName);
        if (name.equals(MBeanServerDelegate.DELEGATE_NAME)) {
            return listening;
        }
        return READABLE.contains(name.getDomain()) && (listening || BEAN_READS.contains(method));
    }

    private @Nullable Object pass(Method method, @Nullable Object[] arguments) throws Throwable {
        try {
            return method.invoke(next, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Removes forbidden MBeans from query results. */
    private static @Nullable Object visible(@Nullable Object result) {
        return result instanceof Set<?> found
                ? found.stream().filter(CallGuard::isReadable).collect(Collectors.toSet())
                : result;
    }

    private static boolean isReadable(Object found) {
        ObjectName name = found instanceof ObjectInstance instance ? instance.getObjectName() : (ObjectName) found;
        return READABLE.contains(name.getDomain());
    }

    /** Describes a call for the log. The client controls the values, so they are truncated and made printable. */
    private static String describe(String method, @Nullable Object[] arguments) {
        StringBuilder text = new StringBuilder(method);
        for (int i = 0; i < Math.min(LOGGED_ARGUMENTS, arguments.length); i++) {
            switch (arguments[i]) {
                case ObjectName name -> text.append(' ').append(name);
                case String word -> text.append(' ').append(word);
                case Object[] words -> text.append(' ').append(words(words));
                case null, default -> {
                    // Filters and listeners are not logged.
                }
            }
        }
        return printable(text.toString());
    }

    private static String printable(String text) {
        String printable = text.replaceAll("\\p{C}", "?");
        return printable.length() > MAX_LOGGED_CHARS ? printable.substring(0, MAX_LOGGED_CHARS) + "..." : printable;
    }

    private static String words(@Nullable Object[] values) {
        return Stream.of(values)
                .limit(MAX_LOGGED_CHARS)
                .filter(value -> value instanceof String || value instanceof Boolean || value instanceof Integer)
                .map(String::valueOf)
                .collect(Collectors.joining(","));
    }
}
