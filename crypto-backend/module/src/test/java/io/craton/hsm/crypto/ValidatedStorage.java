package io.craton.hsm.crypto;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.seal.StorageCrypto;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Until it is closed, the real validated module protects the stored secrets of this process, and its calls are noted. */
public final class ValidatedStorage implements AutoCloseable {
    private final Set<String> calls = ConcurrentHashMap.newKeySet();
    private volatile String broken = "";

    public ValidatedStorage() {
        CryptoSettings settings = new CryptoSettings(
                Optional.of(Repository.BACKENDS), false, BackendChoice.AUTO, MechanismPolicy.APPROVED);
        Backend module =
                ((BackendLoader.Loaded.Ready) BackendLoader.load(BackendLoader.Known.BCFIPS, settings)).backend();
        StorageCrypto.use((Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (self, method, arguments) -> {
                    note(method.getName());
                    if (method.getName().equals("random")) {
                        return Optional.of(new SecureRandom() {
                            private static final long serialVersionUID = 1L;

                            @Override
                            public void nextBytes(byte[] bytes) {
                                note("nextBytes");
                                module.random().orElseThrow().nextBytes(bytes);
                            }
                        });
                    }
                    try {
                        return method.invoke(module, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    private void note(String call) {
        calls.add(call);
        if (call.equals(broken)) {
            throw new ProviderException(call + " is broken");
        }
    }

    /** The names of the methods of {@link Backend} and of its random generator that were called. */
    public Set<String> calls() {
        return calls;
    }

    public void breakMethod(String name) {
        broken = name;
    }

    @Override
    public void close() {
        StorageCrypto.use(null);
    }
}
