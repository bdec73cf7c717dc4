package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;

/**
 * The limits of TLS 1.2 parameters. The keys and IVs of a connection are cut from one key block. A caller who could
 * choose the lengths freely could read a key as an IV, or byte by byte. Only the lengths of real cipher suites are
 * therefore accepted.
 */
final class TlsParameterRules {
    /** RFC 5246, section 7.4.1.2. */
    private static final int RANDOM_BYTES = 32;

    /** RFC 5246, section 7.4.9: at least 12 bytes. */
    private static final int MIN_FINISHED_BYTES = 12;

    /** The implicit part of the nonce of AES-GCM and AES-CCM (RFC 5288, section 3). */
    private static final int IV_BYTES = 4;

    private static final int MAX_LABEL_BYTES = 255;

    /** RFC 5705, section 4: its length has two bytes. */
    private static final int MAX_CONTEXT_BYTES = 65_535;

    private static final Set<Hash> HASHES = EnumSet.of(Hash.SHA_256, Hash.SHA_384, Hash.SHA_512);

    /** The labels of TLS itself. An exporter with one of them would reveal the connection's keys. */
    private static final Set<String> OWN_LABELS =
            Set.of("client finished", "server finished", "master secret", "extended master secret", "key expansion");

    private TlsParameterRules() {}

    static boolean fit(Kind kind, MechanismParameters parameters) {
        return parameters instanceof MechanismParameters.Tls tls
                && HASHES.contains(tls.hash())
                && switch (tls) {
                    case MechanismParameters.TlsMaster(Hash _, Octets randoms) ->
                        kind == Kind.TLS_MASTER && areRandoms(randoms);
                    case MechanismParameters.TlsExtendedMaster(Hash hash, Octets sessionHash) ->
                        kind == Kind.TLS_EXTENDED_MASTER && sessionHash.length() == hash.bytes();
                    case MechanismParameters.TlsKeys keys ->
                        kind == Kind.TLS_KEYS && areRandoms(keys.randoms()) && areOfSuite(keys);
                    case MechanismParameters.TlsExport(Hash _, Octets label, Octets randoms, Octets context) ->
                        kind == Kind.TLS_EXPORT
                                && !label.isEmpty()
                                && label.length() <= MAX_LABEL_BYTES
                                && !beginsWithOwnLabel(label, randoms)
                                && areRandoms(randoms)
                                && (context == null || context.length() <= MAX_CONTEXT_BYTES);
                    case MechanismParameters.TlsFinished(Hash hash, int bytes, boolean _) ->
                        kind == Kind.TLS_FINISHED && bytes >= MIN_FINISHED_BYTES && bytes <= hash.bytes();
                };
    }

    /** Nothing separates the label from the randoms, so a label can continue in them. */
    private static boolean beginsWithOwnLabel(Octets label, Octets randoms) {
        String input = new String(label.toByteArray(), StandardCharsets.ISO_8859_1)
                + new String(randoms.toByteArray(), StandardCharsets.ISO_8859_1);
        return OWN_LABELS.stream().anyMatch(input::startsWith);
    }

    private static boolean areRandoms(Octets randoms) {
        return randoms.length() == 2 * RANDOM_BYTES;
    }

    /**
     * AEAD suites have no MAC keys; CBC suites have keys for SHA-1, SHA-256 or SHA-384. IVs are public, and overlap the
     * keys of other suites with the same hash. The IVs of AES-128 with SHA-256 and of AES-256 with SHA-384 leave at
     * least 12 bytes of each key unknown.
     */
    private static boolean areOfSuite(MechanismParameters.TlsKeys keys) {
        int mac = keys.macBytes();
        int key = keys.keyBytes();
        return switch (keys.hash()) {
            case SHA_256 ->
                (mac == 0 || mac == 20 || mac == 32) && (key == 16 || key == 32) && areVectors(keys, key == 16);
            case SHA_384 -> (mac == 0 || mac == 48) && key == 32 && areVectors(keys, true);
            default -> false;
        };
    }

    private static boolean areVectors(MechanismParameters.TlsKeys keys, boolean offered) {
        return keys.ivBytes() == 0 || keys.ivBytes() == IV_BYTES && keys.macBytes() == 0 && offered;
    }
}
