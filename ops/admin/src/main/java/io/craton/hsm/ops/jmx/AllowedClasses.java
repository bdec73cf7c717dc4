package io.craton.hsm.ops.jmx;

import java.net.MalformedURLException;
import java.rmi.server.RMIClassLoader;
import java.rmi.server.RMIClassLoaderSpi;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the classes that a JMX client names. RMI does this before any deserialization filter and before the sign-in.
 * A class loader remembers every name that it was asked for, and every proxy class, so a stranger could fill the memory
 * in that way. A client therefore gets only existing classes of a few packages of the JDK, which need no class loader.
 *
 * <p>RMI finds this class as a service. Threads that serve no client get its default behaviour. Thread-safe.
 */
public final class AllowedClasses extends RMIClassLoaderSpi {
    /** What RMI, operations and listeners need, in the notation of a deserialization filter. */
    static final String PATTERNS = "java.lang.*;java.util.*;javax.management.*;javax.management.openmbean.*;"
            + "javax.management.remote.*;javax.security.auth.Subject;java.rmi.MarshalledObject;java.rmi.server.*;"
            + "java.rmi.dgc.*";

    private static final String CLASS =
            "(" + PATTERNS.replace(".", "\\.").replace("*", "[\\w$]{1,64}").replace(';', '|') + ")";

    /** Also arrays of these and of primitive types, as {@link Class#getName} writes them. */
    private static final Pattern ALLOWED = Pattern.compile(CLASS + "|\\[{1,2}(L" + CLASS + ";|[BCDFIJSZ])");

    private final RMIClassLoaderSpi standard = RMIClassLoader.getDefaultProviderInstance();

    @Override
    public Class<?> loadClass(@Nullable String codebase, String name, @Nullable ClassLoader loader)
            throws MalformedURLException, ClassNotFoundException {
        if (Peer.current().isEmpty()) {
            return standard.loadClass(codebase, name, loader);
        }
        if (!ALLOWED.matcher(name).matches()) {
            throw refusal();
        }
        return Class.forName(name, false, null);
    }

    @Override
    public Class<?> loadProxyClass(@Nullable String codebase, String[] interfaces, @Nullable ClassLoader loader)
            throws MalformedURLException, ClassNotFoundException {
        if (Peer.current().isPresent()) {
            throw refusal();
        }
        return standard.loadProxyClass(codebase, interfaces, loader);
    }

    /** Not a {@link ClassNotFoundException}, after which RMI would ask a class loader for some names. */
    private static SecurityException refusal() {
        return new SecurityException("JMX does not accept objects of this class");
    }

    @Override
    public @Nullable ClassLoader getClassLoader(@Nullable String codebase) throws MalformedURLException {
        return standard.getClassLoader(codebase);
    }

    @Override
    public @Nullable String getClassAnnotation(Class<?> type) {
        return standard.getClassAnnotation(type);
    }
}
