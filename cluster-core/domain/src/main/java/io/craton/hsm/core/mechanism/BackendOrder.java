package io.craton.hsm.core.mechanism;

import java.util.List;
import java.util.stream.Stream;

/** Lists of backend names, fastest first. The first backend that is loaded does the work. */
final class BackendOrder {
    /** For algorithms that are faster in native code. */
    static final List<String> NATIVE = List.of("awslc", "jdk");

    /** For algorithms that are as fast in the JVM, which also starts sooner. */
    static final List<String> EVERY = List.of("jdk", "awslc");

    static final List<String> JDK = List.of("jdk");

    /**
     * For elliptic curves. {@code bc} has the curves that the others lack; see {@link
     * io.craton.hsm.core.mechanism.NamedCurve}.
     */
    static final List<String> CURVES = List.of("awslc", "jdk", "bc");

    /** For byte-string keys. The other backends have some of these algorithms, but not with contexts and all hashes. */
    static final List<String> BC = List.of("bc");

    /** The bundled validated module, which only approved mode uses. */
    private static final String APPROVED = "bcfips";

    private BackendOrder() {}

    static List<String> andApproved(List<String> others) {
        return Stream.concat(others.stream(), Stream.of(APPROVED)).toList();
    }

    /** {@code libcrypto} only runs alone. Of the algorithms in {@link #BC}, it has only EdDSA. */
    static List<String> andLibcrypto(List<String> others) {
        return Stream.concat(others.stream(), Stream.of("libcrypto")).toList();
    }
}
