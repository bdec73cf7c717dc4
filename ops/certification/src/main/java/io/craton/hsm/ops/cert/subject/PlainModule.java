package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.TestableModule;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.KeyImport;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The module under test, together with other providers that cross-check its randomized results. Unsupported features
 * throw {@link NotOfferedException}. Not thread-safe.
 */
public final class PlainModule implements AutoCloseable {
    private final TestableModule examined;
    private final Optional<Path> backendsDirectory;
    private final Map<TestableModule.Subject, PlainModule> others = new EnumMap<>(TestableModule.Subject.class);

    PlainModule(TestableModule examined, Optional<Path> backendsDirectory) {
        this.examined = examined;
        this.backendsDirectory = backendsDirectory;
    }

    /**
     * @throws io.craton.hsm.crypto.backend.CryptoStartException if the backend cannot be loaded or fails a known-answer test
     */
    public static PlainModule open(TestableModule.Subject subject, Optional<Path> backendsDirectory) {
        return new PlainModule(TestableModule.open(subject, backendsDirectory), backendsDirectory);
    }

    public CryptoModule module() {
        return examined.module();
    }

    TestableModule examined() {
        return examined;
    }

    /**
     * Verifies a randomized result with another provider.
     *
     * @param backend the backend that produced the result
     * @throws IllegalStateException if the other provider rejects the result
     */
    void check(String what, String backend, Predicate<PlainModule> isRight) {
        TestableModule.Subject other =
                backend.equals("jdk") ? TestableModule.Subject.AWSLC : TestableModule.Subject.JDK;
        if (!isRight.test(others.computeIfAbsent(other, it -> open(it, backendsDirectory)))) {
            throw new IllegalStateException(what + " from " + backend + " failed verification by " + other);
        }
    }

    /** Throws unless a backend under test has a matching mechanism. */
    private void require(Predicate<Mechanism> needed, Object what) {
        if (module().mechanisms().stream().map(ServedMechanism::mechanism).noneMatch(needed)) {
            throw new NotOfferedException(what + " on this backend");
        }
    }

    void require(Mechanism mechanism) {
        require(mechanism::equals, mechanism);
    }

    /** Checked first, because the module reports an unsupported key type as an invalid key. */
    private void requireKeys(KeyType type) {
        require(mechanism -> mechanism.accepts(type), type + " keys");
    }

    UsableKey secretKey(KeyType type, byte[] value) {
        requireKeys(type);
        try (Secret secret = module().secrets().take(value.clone())) {
            return Answers.of(module().load(ObjectClass.SECRET_KEY, type, Attributes.NONE, Optional.of(secret)), type);
        }
    }

    /** Loads a private key that the module generated or imported. The caller still owns {@code material}. */
    UsableKey privateKey(KeyType type, Secret material) {
        return Answers.of(module().load(ObjectClass.PRIVATE_KEY, type, Attributes.NONE, Optional.of(material)), type);
    }

    /** Empty if the key is invalid. */
    Optional<UsableKey> publicKey(KeyType type, Attributes attributes) {
        requireKeys(type);
        return Answers.unlessInvalid(
                module().importKey(ObjectClass.PUBLIC_KEY, type, attributes, Map.of())
                        .flatMap(_ -> module().load(ObjectClass.PUBLIC_KEY, type, attributes, Optional.empty())),
                type);
    }

    /** Imports a private key; empty if it is invalid. */
    Optional<KeyImport> importPrivate(KeyType type, Attributes attributes, Map<AttributeType, byte[]> values) {
        requireKeys(type);
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        try {
            values.forEach((attribute, value) ->
                    material.put(attribute, module().secrets().take(value.clone())));
            return Answers.unlessInvalid(module().importKey(ObjectClass.PRIVATE_KEY, type, attributes, material), type);
        } finally {
            material.values().forEach(Secret::close);
        }
    }

    /** Exports one component of a private key. */
    byte[] number(KeyType type, Secret material, AttributeType which) {
        try (Secret value = Answers.of(module().exportAttribute(type, material, which), which)) {
            return value.withBytes(byte[]::clone);
        }
    }

    @Override
    public void close() {
        others.values().forEach(PlainModule::close);
        examined.close();
    }
}
