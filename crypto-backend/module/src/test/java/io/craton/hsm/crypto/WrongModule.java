package io.craton.hsm.crypto;

import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.lang.reflect.Proxy;
import java.security.interfaces.ECPublicKey;
import java.util.List;

/** A module on the JDK whose key agreement results are wrong by one bit, except those that compute a public key. */
public final class WrongModule {
    private WrongModule() {}

    public static TestableModule open() {
        Backend wrong = (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    Object result = method.invoke(BreakableModule.jdk(), arguments);
                    if (method.getName().equals("agreeEc")
                            && arguments[1] instanceof ECPublicKey peer
                            && !peer.getW().equals(peer.getParams().getGenerator())) {
                        ((byte[]) result)[0] ^= 1;
                    }
                    return result;
                });
        return new TestableModule(
                BreakableModule.open(wrong, ModuleRandom.generators()).module(), new Backends(List.of(wrong)));
    }
}
