package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.NotCached;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Warning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that import and export files with keys, certificates or secrets. */
public interface KeyFiles {
    /**
     * @param pem a PEM text; either this or {@code file} is required
     * @param file a file in Base64: PEM, DER, PKCS#8, PKCS#12, JKS or JCEKS
     * @param password of an encrypted key or a keystore
     * @param keyPassword of the keys in a keystore; default: {@code password}
     * @param alias imports only this entry of a keystore
     * @param label for a file with one key; default: its alias, or the label of the key that the token already has
     * @param id hexadecimal; default: the ID of that key, or random
     * @param usage as for generating a key
     * @param exportable makes the keys extractable and not sensitive
     * @param key selects a key; the import is refused unless the file contains its public key or certificate
     * @param newVersion instead adds the key or secret in the file as the next version of {@code key}, which must be the
     *     current one; it keeps the label and the attributes
     * @param overlap of a new version of a key, as for a rotation
     * @param stage of a new version of a key, as for a rotation
     * @param secret stores {@code file} as it is, as the value of a secret
     * @param force replaces a valid certificate of a key even if the new one does not renew it, such as an expired one
     */
    record Import(
            @Nullable Pin pem,
            @Nullable Pin file,
            @Nullable Pin password,
            @Nullable Pin keyPassword,
            @Nullable String alias,
            @Nullable String label,
            @Nullable String id,
            @Nullable String usage,
            @Nullable Boolean exportable,
            @Nullable String key,
            @Nullable Boolean newVersion,
            @Nullable String overlap,
            @Nullable Boolean stage,
            @Nullable Boolean secret,
            @Nullable Boolean force) {
        /** Stores the first version of a secret, or the one after the version {@code current}. */
        public static Import ofSecret(Pin value, String name, @Nullable String current) {
            boolean isNew = current == null;
            return new Import(
                    null,
                    value,
                    null,
                    null,
                    null,
                    isNew ? name : null,
                    null,
                    null,
                    null,
                    current,
                    !isNew,
                    null,
                    null,
                    true,
                    null);
        }
    }

    /**
     * @param objects the new objects; those that the token already had are left out; of a new version, only its main object
     * @param entries every object of the file
     */
    record Imported(List<String> objects, List<ImportedEntry> entries, List<Warning> warnings, String words)
            implements HasMessage {
        public Imported(List<String> objects, List<ImportedEntry> entries, String words) {
            this(objects, entries, List.of(), words);
        }
    }

    /** @param present whether the token already had the object */
    record ImportedEntry(String objectClass, String algorithm, String label, boolean present) {}

    /**
     * @param format pem, pkcs8, pkcs12 or jks; raw for the value of a secret, which is not encrypted
     * @param password encrypts the file; not needed for certificates in PEM
     * @param certificatesOnly leaves out the private key, which then need not be exportable
     */
    record Export(
            String format, @Nullable Pin password, @Nullable Boolean certificatesOnly) implements AuditedRequest {
        public static final String RAW = "raw";
    }

    /** @param file in Base64 */
    record Exported(String file, String words) implements NotCached, HasMessage {
        /** The file may be a secret. */
        @Override
        public String toString() {
            return words;
        }
    }
}
