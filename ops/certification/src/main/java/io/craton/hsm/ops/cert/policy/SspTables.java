package io.craton.hsm.ops.cert.policy;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Parameter;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Passage;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Related;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Storage;
import io.craton.hsm.ops.cert.policy.ModuleInformation.StorageArea;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Zeroization;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** The storage, input, output and zeroization of sensitive security parameters. */
final class SspTables {
    private static final StorageArea MEMORY =
            new StorageArea("Memory", "Locked pages of the node's process, and the providers' own memory", "Dynamic");
    private static final StorageArea JOURNAL =
            new StorageArea("Journal", "The sealed log, snapshots and backups of every node", "Static");
    private static final StorageArea FILES =
            new StorageArea("Files", "Files that only the node's user account can read", "Static");

    private static final Passage CALL =
            passage("PKCS#11 call", "Application", "Memory", "Plaintext, on a Unix socket or under TLS 1.3");
    private static final Passage ANSWER =
            passage("PKCS#11 result", "Memory", "Application", "Plaintext, only for readable keys");
    private static final Passage WRAPPED =
            passage("Wrapped key", "Application", "Memory, and back", "Encrypted under AES-KW, AES-KWP or RSA OAEP");
    private static final Passage REQUEST = passage("API request", "Operator", "Memory", "Plaintext, under TLS 1.3");
    private static final Passage EXPORT = passage(
            "Key file or token backup",
            "Memory",
            "Operator, and back",
            "Encrypted by the embedded module under a passphrase or shares; counts as plaintext");
    private static final Passage UNSEALING =
            passage("Unsealing message", "Memory", "Memory of a sealed node", "Plaintext, under mutual TLS");
    private static final Passage NODES =
            passage("Message between nodes", "Memory", "Memory of another node", "Sealed, under mutual TLS");
    private static final Passage READING = passage("Node file", "Files", "Memory", "Plaintext");

    private static final Zeroization DESTRUCTION = new Zeroization(
            "Destroy the object",
            "C_DestroyObject; every node wipes its copy before the call returns. In approved mode, nothing is kept for an undeletion",
            "Remains in the journal are sealed with the cluster key; private token objects also with the data key",
            "Yes");
    private static final Zeroization INITIALISATION = new Zeroization(
            "Initialise the token",
            "C_InitToken destroys all objects and the data key of the token",
            "Data sealed with the data key can no longer be decrypted",
            "Yes");
    private static final Zeroization LOGOUT = new Zeroization(
            "Log out",
            "The last logout removes the data key from memory, unless the token is unattended",
            "A PIN is required to recover it",
            "Yes");
    private static final Zeroization STOP = new Zeroization(
            "Stop the node", "The process wipes its keys and exits", "Process memory is released on exit", "Yes");
    private static final Zeroization REMOVAL =
            new Zeroization("Remove the file", "An operator overwrites or destroys the medium", "Procedural", "Yes");
    private static final Zeroization USE =
            new Zeroization("After use", "Wiped as soon as the call returns", "Overwritten with zeros", "No");

    private SspTables() {}

    private static Passage passage(String name, String from, String to, String format) {
        return new Passage(name, from, to, format, "Automated", "Electronic", "");
    }

    static List<StorageArea> areas() {
        return List.of(MEMORY, JOURNAL, FILES);
    }

    static List<Passage> passages() {
        return List.of(CALL, ANSWER, WRAPPED, REQUEST, EXPORT, NODES, UNSEALING, READING);
    }

    static List<Zeroization> zeroizations() {
        return List.of(DESTRUCTION, INITIALISATION, LOGOUT, STOP, REMOVAL, USE);
    }

    static List<Parameter> parameters() {
        return Arrays.stream(Ssp.values()).map(SspTables::parameter).toList();
    }

    private static Parameter parameter(Ssp ssp) {
        return new Parameter(
                ssp.title(),
                ssp.purpose(),
                ssp.size(),
                ssp.strength(),
                ssp.type(),
                algorithms(ssp, true),
                List.of(),
                algorithms(ssp, false),
                passages(ssp).stream().map(Passage::name).toList(),
                storage(ssp),
                duration(ssp),
                zeroizations(ssp).stream().map(Zeroization::method).toList(),
                ssp.category(),
                related(ssp));
    }

    /** The algorithms of approved mode that generate keys of this kind, or those that use them. */
    private static List<String> algorithms(Ssp ssp, boolean generating) {
        Predicate<KeyType> isOfKind = switch (ssp) {
            case SECRET_KEY -> KeyType::isSecret;
            case PRIVATE_KEY, PUBLIC_KEY -> type -> !type.isSecret();
            default -> _ -> false;
        };
        return MechanismPolicy.APPROVED.served().stream()
                .map(ServedMechanism::mechanism)
                .filter(mechanism -> mechanism.keyType().filter(isOfKind).isPresent())
                .filter(mechanism -> generating
                        == (mechanism.does(Operation.GENERATE) || mechanism.does(Operation.GENERATE_KEY_PAIR)))
                .map(Mechanism::algorithm)
                .distinct()
                .sorted()
                .map(Algorithm::displayName)
                .toList();
    }

    private static List<Passage> passages(Ssp ssp) {
        return switch (ssp) {
            case SECRET_KEY, PRIVATE_KEY -> List.of(CALL, ANSWER, WRAPPED, REQUEST, EXPORT, NODES);
            case PUBLIC_KEY -> List.of(CALL, ANSWER, REQUEST, NODES);
            case PIN -> List.of(CALL, REQUEST, NODES);
            case DATA_KEY, ATTESTATION_KEY -> List.of(NODES);
            case CLUSTER_KEY -> List.of(READING, NODES);
            case TLS_KEY -> List.of(READING);
            case OPERATOR_SECRET -> List.of(REQUEST);
            case RECOVERY_SECRET -> List.of(REQUEST, UNSEALING);
            case PASSWORD -> List.of(CALL);
            case SHARED_SECRET, PIN_KEY, ENTROPY, DRBG_STATE -> List.of();
        };
    }

    private static List<Storage> storage(Ssp ssp) {
        Storage memory = new Storage(MEMORY.name(), "Plaintext", "");
        Storage sealed = new Storage(JOURNAL.name(), "Encrypted", "AES-GCM of the embedded module");
        Storage file = new Storage(FILES.name(), "Plaintext", "");
        return switch (ssp) {
            case SECRET_KEY, PRIVATE_KEY, PUBLIC_KEY, DATA_KEY, ATTESTATION_KEY -> List.of(memory, sealed);
            case CLUSTER_KEY, TLS_KEY -> List.of(memory, file);
            case SHARED_SECRET, PASSWORD, PIN, PIN_KEY, OPERATOR_SECRET, RECOVERY_SECRET, ENTROPY, DRBG_STATE ->
                List.of(memory);
        };
    }

    private static String duration(Ssp ssp) {
        return switch (ssp) {
            case SECRET_KEY, PRIVATE_KEY, PUBLIC_KEY ->
                "Until it is destroyed; for a session key, until the session closes";
            case DATA_KEY ->
                "Until the token is initialised; in memory until the last logout, or while the token is unattended";
            case CLUSTER_KEY, TLS_KEY -> "Until it is replaced";
            case ATTESTATION_KEY -> "Until it is replaced; in memory for one call";
            case RECOVERY_SECRET -> "For one call; a share until the node is unsealed or the share expires";
            case DRBG_STATE -> "Until the process exits";
            case SHARED_SECRET, PASSWORD, PIN, PIN_KEY, OPERATOR_SECRET, ENTROPY -> "For one call";
        };
    }

    private static List<Zeroization> zeroizations(Ssp ssp) {
        return switch (ssp) {
            case SECRET_KEY, PRIVATE_KEY, PUBLIC_KEY -> List.of(DESTRUCTION, INITIALISATION, STOP);
            case DATA_KEY -> List.of(INITIALISATION, LOGOUT, STOP);
            case CLUSTER_KEY, TLS_KEY -> List.of(STOP, REMOVAL);
            case ATTESTATION_KEY -> List.of(USE, REMOVAL);
            case DRBG_STATE -> List.of(STOP);
            case SHARED_SECRET, PASSWORD, PIN, PIN_KEY, OPERATOR_SECRET, RECOVERY_SECRET, ENTROPY -> List.of(USE);
        };
    }

    private static List<Related> related(Ssp ssp) {
        return switch (ssp) {
            case SECRET_KEY -> List.of(with(Ssp.DATA_KEY, "Encrypted By"));
            case PRIVATE_KEY -> List.of(with(Ssp.PUBLIC_KEY, "Paired With"), with(Ssp.DATA_KEY, "Encrypted By"));
            case PUBLIC_KEY -> List.of(with(Ssp.PRIVATE_KEY, "Paired With"));
            case SHARED_SECRET -> List.of(with(Ssp.PRIVATE_KEY, "Derived From"));
            case PASSWORD -> List.of(with(Ssp.SECRET_KEY, "Derives"));
            case RECOVERY_SECRET -> List.of(with(Ssp.CLUSTER_KEY, "Encrypts"));
            case PIN -> List.of(with(Ssp.PIN_KEY, "Derives"));
            case PIN_KEY -> List.of(with(Ssp.PIN, "Derived From"), with(Ssp.DATA_KEY, "Encrypts"));
            case DATA_KEY -> List.of(with(Ssp.PIN_KEY, "Encrypted By"), with(Ssp.CLUSTER_KEY, "Encrypted By"));
            case CLUSTER_KEY -> List.of(with(Ssp.DATA_KEY, "Encrypts"));
            case ATTESTATION_KEY -> List.of(with(Ssp.CLUSTER_KEY, "Encrypted By"));
            case ENTROPY -> List.of(with(Ssp.DRBG_STATE, "Derives"));
            case DRBG_STATE -> List.of(with(Ssp.ENTROPY, "Derived From"));
            case TLS_KEY, OPERATOR_SECRET -> List.of();
        };
    }

    private static Related with(Ssp other, String relationship) {
        return new Related(other.title(), relationship);
    }
}
