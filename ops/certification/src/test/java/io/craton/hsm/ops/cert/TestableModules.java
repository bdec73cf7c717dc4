package io.craton.hsm.ops.cert;

import io.craton.hsm.core.Repository;
import io.craton.hsm.crypto.TestableModule;
import io.craton.hsm.ops.cert.subject.PlainModule;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** One module of each kind for all tests of a process. They are never closed. */
public final class TestableModules {
    private static final Path BACKENDS = Repository.resolve("crypto-backend/module/target/backends");

    private static final Map<TestableModule.Subject, PlainModule> OPENED = new EnumMap<>(TestableModule.Subject.class);

    private TestableModules() {}

    public static synchronized PlainModule of(TestableModule.Subject subject) {
        return OPENED.computeIfAbsent(subject, it -> PlainModule.open(it, Optional.of(BACKENDS)));
    }
}
