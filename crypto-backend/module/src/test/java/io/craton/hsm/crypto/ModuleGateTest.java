package io.craton.hsm.crypto;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.random.BreakingSource;
import io.craton.hsm.crypto.random.Generators;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ModuleGateTest {
    private static final Outcome<?> REFUSED = Outcome.refused(Fault.DEVICE_ERROR);
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;

    /** All methods that return an outcome: every service except random numbers, secret memory and status. */
    static Stream<Method> services() {
        return Arrays.stream(CryptoModule.class.getMethods()).filter(method -> method.getReturnType() == Outcome.class);
    }

    @ParameterizedTest
    @MethodSource("services")
    void refusesEveryServiceOnceASelfTestHasFailed(Method service) throws Exception {
        BreakableModule breakable = BreakableModule.open();
        CryptoModule module = breakable.module();
        try (Secret secret = module.secrets().take(new byte[16]);
                UsableKey key =
                        done(module.load(ObjectClass.SECRET_KEY, KeyType.AES, Attributes.NONE, Optional.of(secret)))) {
            breakable.fail("a test");
            assertThat(service.invoke(module, arguments(service, secret, key))).isEqualTo(REFUSED);
        } catch (InvocationTargetException e) {
            throw new AssertionError(service + " did not pass the gate", e.getCause());
        }
    }

    private static Object[] arguments(Method service, Secret secret, UsableKey key) {
        Map<Class<?>, Object> samples = Map.ofEntries(
                Map.entry(Secret.class, secret),
                Map.entry(UsableKey.class, key),
                Map.entry(Mechanism.class, Mechanism.AES_ECB),
                Map.entry(MechanismParameters.class, NONE),
                Map.entry(
                        MechanismParameters.Password.class,
                        new MechanismParameters.Password(Hash.SHA_256, Octets.EMPTY, 1000)),
                Map.entry(Operation.class, Operation.ENCRYPT),
                Map.entry(KeyPairParameters.class, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams())),
                Map.entry(ObjectClass.class, ObjectClass.SECRET_KEY),
                Map.entry(KeyType.class, KeyType.AES),
                Map.entry(Attributes.class, Attributes.NONE),
                Map.entry(AttributeType.class, AttributeType.VALUE),
                Map.entry(byte[].class, new byte[16]),
                Map.entry(int.class, 16),
                Map.entry(long.class, 16L),
                Map.entry(Map.class, Map.of()),
                Map.entry(List.class, List.of()),
                Map.entry(Optional.class, Optional.of(secret)),
                Map.entry(BooleanSupplier.class, (BooleanSupplier) () -> true));
        return Arrays.stream(service.getParameterTypes()).map(samples::get).toArray();
    }

    @Test
    void servesOnlyItsStatusAfterASelfTestFailure() {
        BreakableModule breakable = BreakableModule.open();
        CryptoModule module = breakable.module();
        PartialOperation digest = done(module.begin(Operation.DIGEST, Mechanism.SHA256, NONE, null));
        breakable.fail("a test");
        assertThat(digest.finish()).isEqualTo(REFUSED);
        assertThatThrownBy(() -> module.random(new byte[1])).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> module.pass(() -> "a service")).isInstanceOf(IllegalStateException.class);
        assertThat(module.state()).isEqualTo(ModuleState.ERROR);
        assertThat(module.failure().toCompletableFuture()).isCompletedWithValue("a test");
        assertThat(module.serveApplications(true)).isFalse();
        module.close();
        assertThat(module.state()).isEqualTo(ModuleState.POWER_OFF);
    }

    @Test
    void servesNothingBeforeItsSelfTestsAreOver() {
        ModuleGate gate = new ModuleGate(ModuleRandom.generators());
        for (ModuleState state : List.of(ModuleState.POWER_ON, ModuleState.SELF_TEST)) {
            gate.enter(state);
            assertThat(gate.pass(() -> Outcome.done("secret"))).as("%s", state).isEqualTo(REFUSED);
        }
        gate.enter(ModuleState.CRYPTO_OFFICER);
        assertThat(gate.pass(() -> Outcome.done("secret")).isDone()).isTrue();
    }

    @Test
    void withholdsWhatWasComputedWhileASelfTestFailed() {
        ModuleGate gate = BreakableModule.open().gate();
        assertThat(gate.pass(() -> {
                    gate.fail("a test");
                    return Outcome.done("secret");
                }))
                .isEqualTo(REFUSED);
    }

    @Test
    void failsWithItsSourceOfRandomBytes() {
        BreakingSource source = new BreakingSource();
        Generators generators = source.generators();
        BreakableModule breakable = BreakableModule.open(BreakableModule.jdk(), generators);
        CryptoModule module = breakable.module();
        generators.fill(new byte[32]);
        assertThat(module.serveApplications(true)).isTrue();
        assertThat(module.state()).isEqualTo(ModuleState.USER);
        source.inject(BreakingSource.Fault.STUCK);
        assertThat(breakable.gate().pass(() -> {
                    generators.fill(new byte[32]);
                    return Outcome.OK;
                }))
                .isEqualTo(REFUSED);
        assertThat(module.digest(Mechanism.SHA256, new byte[1], 0, 1)).isEqualTo(REFUSED);
        assertThat(module.state()).isEqualTo(ModuleState.ERROR);
        assertThat(module.failure().toCompletableFuture())
                .isCompletedWithValueMatching(reason -> reason.contains("repetition count"));
    }

    /** A backend that generates key pairs whose public key does not match the private key. */
    private static Backend mismatching() {
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    Object result = method.invoke(BreakableModule.jdk(), arguments);
                    return result instanceof KeyPair pair
                            ? new KeyPair(
                                    BreakableModule.jdk()
                                            .generateEc("secp256r1", ModuleRandom.secure())
                                            .getPublic(),
                                    pair.getPrivate())
                            : result;
                });
    }

    @Test
    void failsWithAGeneratedPairThatIsNone() {
        CryptoModule module =
                BreakableModule.open(mismatching(), ModuleRandom.generators()).module();
        assertThat(module.generateKeyPair(
                        Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams())))
                .isEqualTo(REFUSED);
        assertThat(module.state()).isEqualTo(ModuleState.ERROR);
        assertThat(module.failure().toCompletableFuture())
                .isCompletedWithValueMatching(reason -> reason.contains("EC key pair failed its pairwise"));
    }
}
