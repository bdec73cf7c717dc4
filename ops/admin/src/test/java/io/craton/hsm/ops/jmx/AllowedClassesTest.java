package io.craton.hsm.ops.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.rmi.MarshalledObject;
import java.rmi.Remote;
import java.rmi.server.RMIClassLoader;
import java.util.ArrayList;
import java.util.List;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goes through {@link RMIClassLoader}, so that the registration as a service is tested too. */
class AllowedClassesTest {
    private static final String[] REMOTE = {Remote.class.getName()};

    private final List<String> asked = new ArrayList<>();
    private final ClassLoader recording = new ClassLoader() {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            asked.add(name);
            return super.loadClass(name, resolve);
        }
    };

    @BeforeEach
    void serveAStranger() {
        Peer.serve(new Peer(List.of(), InetAddress.getLoopbackAddress(), () -> {}));
    }

    @AfterEach
    void leave() {
        Peer.leave();
    }

    @Test
    void readsTheArgumentsOfAnOperation() throws Exception {
        Object[] arguments = {new ObjectName("craton:type=Cluster"), new String[] {"n1"}, 7L, new byte[] {1}};

        assertThat(new MarshalledObject<>(arguments).get()).isEqualTo(arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unknown", "java.sql.Date", "java.lang.invoke.SerializedLambda", "[[[B", "[Lunknown;"})
    void refusesOtherClassesWithoutAskingAClassLoader(String name) {
        assertThatThrownBy(() -> RMIClassLoader.loadClass((String) null, name, recording))
                .isInstanceOf(SecurityException.class);
        assertThat(asked).isEmpty();
    }

    @Test
    void asksNoClassLoaderForAMissingClassOfAnAllowedPackage() {
        assertThatThrownBy(() -> RMIClassLoader.loadClass((String) null, "java.lang.Missing", recording))
                .isInstanceOf(ClassNotFoundException.class);
        assertThat(asked).isEmpty();
    }

    @Test
    void createsProxyClassesOnlyOnThreadsThatServeNoClient() throws Exception {
        assertThatThrownBy(() -> RMIClassLoader.loadProxyClass(null, REMOTE, recording))
                .isInstanceOf(SecurityException.class);

        Peer.leave();

        assertThat(RMIClassLoader.loadProxyClass(null, REMOTE, recording)).matches(Proxy::isProxyClass);
    }
}
