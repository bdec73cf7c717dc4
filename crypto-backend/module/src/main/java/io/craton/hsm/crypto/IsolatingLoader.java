package io.craton.hsm.crypto;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

/**
 * The class loader of one backend. It loads the adapter classes and the unmodified provider jar. It sees only the
 * platform classes and the backend port from outside, so providers with identical class names do not conflict.
 */
final class IsolatingLoader extends URLClassLoader {
    private static final String OURS = "io.craton.hsm.";
    private static final String ADAPTERS = "io.craton.hsm.crypto.adapter.";

    IsolatingLoader(String backend, List<URL> urls) {
        super("backend-" + backend, urls.toArray(URL[]::new), new PortOnly());
    }

    /** The adapters share a location with the rest of this module, whose classes must not be loaded a second time. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(OURS) && !name.startsWith(ADAPTERS)) {
            throw new ClassNotFoundException(name);
        }
        return super.findClass(name);
    }

    /** Exposes only the platform classes and the backend port. */
    private static final class PortOnly extends ClassLoader {
        private static final String PORT = "io.craton.hsm.crypto.backend.";

        PortOnly() {
            super("backend-port", ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith(PORT)) {
                return Class.forName(name, false, IsolatingLoader.class.getClassLoader());
            }
            throw new ClassNotFoundException(name);
        }
    }
}
