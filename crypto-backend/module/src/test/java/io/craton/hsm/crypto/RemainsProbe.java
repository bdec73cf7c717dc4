package io.craton.hsm.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.ProcessMemory.Needle;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * A process that uses and closes keys on one backend. It prints how many copies of each key are readable in its memory
 * while the key is open, after it is closed, and after a garbage collection.
 */
final class RemainsProbe {
    private static final int USES = 200;
    private static final byte[] DATA = new byte[64];

    private final CryptoModule module;
    private final ProcessMemory memory;

    private RemainsProbe(CryptoModule module, ProcessMemory memory) {
        this.module = module;
        this.memory = memory;
    }

    public static void main(String[] arguments) throws IOException {
        BackendLoader.Known backend = BackendLoader.Known.valueOf(arguments[0]);
        CryptoSettings settings = new CryptoSettings(
                Optional.of(Path.of(arguments[1])),
                false,
                BackendChoice.AUTO,
                backend == BackendLoader.Known.BCFIPS ? MechanismPolicy.APPROVED : MechanismPolicy.STANDARD);
        try (CryptoModule module = CryptoStart.open(settings, CryptoStart.Choices.only(backend));
                ProcessMemory memory = new ProcessMemory()) {
            RemainsProbe probe = new RemainsProbe(module, memory);
            probe.array();
            probe.aes();
            probe.hmac();
            probe.pair("RSA-2048", Mechanism.RSA_PKCS_KEY_PAIR_GEN, KeyType.RSA, Mechanism.SHA256_RSA_PKCS);
            probe.pair("P-256", Mechanism.EC_KEY_PAIR_GEN, KeyType.EC, Mechanism.ECDSA_SHA256);
        }
    }

    /** A positive control, which shows that the search finds a value that is present. */
    private void array() throws IOException {
        byte[] bytes = new byte[ProcessMemory.NEEDLE_BYTES];
        module.random(bytes);
        List<Needle> needles = List.of(Needle.of(bytes));
        int open = memory.count(needles);
        Secrets.wipe(bytes);
        System.out.printf("ARRAY %d %d %d%n", open, memory.count(needles), memory.count(needles));
    }

    private void aes() throws IOException {
        Secret value = done(module.generateSecretKey(KeyType.AES, 32));
        UsableKey key = done(module.load(ObjectClass.SECRET_KEY, KeyType.AES, Attributes.NONE, Optional.of(value)));
        report("AES-256", value.withBytes(bytes -> List.of(Needle.of(bytes))), value, key, i -> {
            MechanismParameters gcm =
                    new MechanismParameters.Gcm(Octets.ofHex("%024x".formatted(i)), Octets.EMPTY, 128);
            done(module.encrypt(key, Mechanism.AES_GCM, gcm, DATA, 0, DATA.length));
        });
    }

    private void hmac() throws IOException {
        Secret value = done(module.generateSecretKey(KeyType.GENERIC_SECRET, 32));
        UsableKey key =
                done(module.load(ObjectClass.SECRET_KEY, KeyType.GENERIC_SECRET, Attributes.NONE, Optional.of(value)));
        report(
                "HMAC",
                value.withBytes(bytes -> List.of(Needle.of(bytes))),
                value,
                key,
                _ -> done(module.sign(key, Mechanism.SHA256_HMAC, None.NONE, DATA, 0, DATA.length)));
    }

    private void pair(String name, Mechanism generation, KeyType type, Mechanism signature) throws IOException {
        KeyPairParameters parameters = type == KeyType.RSA
                ? new KeyPairParameters.Rsa(2048, Octets.ofHex("010001"))
                : new KeyPairParameters.Ec(NamedCurve.P_256.ecParams());
        GeneratedKeyPair pair = done(module.generateKeyPair(generation, parameters));
        Secret value = pair.privateMaterial();
        UsableKey key = done(module.load(ObjectClass.PRIVATE_KEY, type, pair.publicFacts(), Optional.of(value)));
        report(
                name,
                value.withBytes(pkcs8 -> needles(type, pkcs8)),
                value,
                key,
                _ -> done(module.sign(key, signature, None.NONE, DATA, 0, DATA.length)));
    }

    /** The patterns for the first prime of an RSA key, or the scalar of an EC key. */
    private static List<Needle> needles(KeyType type, byte[] pkcs8) {
        try {
            byte[] number = type == KeyType.RSA
                    ? RsaEncoding.field(pkcs8, RsaEncoding.Field.PRIME_1)
                    : EcCurve.of(NamedCurve.P_256).scalar(pkcs8);
            List<Needle> forms = Needle.ofNumber(number);
            Secrets.wipe(number);
            return forms;
        } catch (Der.MalformedException e) {
            throw new AssertionError(e);
        }
    }

    private static <T> T done(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _) -> throw new AssertionError("refused: " + fault);
        };
    }

    private void report(String name, List<Needle> needles, Secret value, UsableKey key, IntConsumer use)
            throws IOException {
        for (int i = 0; i < USES; i++) {
            use.accept(i);
        }
        int open = memory.count(needles);
        key.close();
        value.close();
        int closed = memory.count(needles);
        System.gc();
        System.out.printf("%s %d %d %d%n", name, open, closed, memory.count(needles));
    }
}
