package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.file.KeyFileException;
import io.craton.hsm.keys.file.KeyFileFormat;
import io.craton.hsm.keys.file.KeyFileWriter;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenRefusals;
import io.craton.hsm.keys.use.KeyOperations;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A private key with its certificate chain, as an application sends or fetches it in one file. Methods block, and throw a
 * {@link Refusal}. Closing it wipes the key. Not thread-safe.
 */
public final class CertifiedKey implements AutoCloseable {
    /** Room for a key of 8,192 bits and a long chain. */
    public static final int MAX_BYTES = 64 << 10;

    /** Enough for the defaults of OpenSSL, Windows, Python and Java, and a fraction of a second for a node. */
    public static final int MAX_ITERATIONS = 500_000;

    /** Some formats hash the password once for each block of the file. */
    public static final int MAX_PASSWORD_CHARS = 256;

    /** Finding the chain verifies the signatures of many pairs. */
    public static final int MAX_CERTIFICATES = 16;

    private final KeyService keys;
    private final KeyFile file;
    private final Template key;
    private final Attributes attributes;
    private final List<ParsedCertificate> chain;

    private CertifiedKey(KeyService keys, KeyFile file) {
        this.keys = keys;
        this.file = file;
        List<KeyFile.Entry> found = all(ObjectClass.PRIVATE_KEY);
        if (found.size() != 1 || all(ObjectClass.CERTIFICATE).size() > MAX_CERTIFICATES) {
            throw Refusal.malformed(
                    "The file must contain one private key, and at most " + MAX_CERTIFICATES + " certificates.");
        }
        this.key = found.getFirst().template();
        this.attributes = KeyFileReading.checked(keys, found.getFirst(), key);
        this.chain = chainOf(
                keys,
                attributes.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow(),
                all(ObjectClass.CERTIFICATE).stream()
                        .map(KeyFileReading::certificate)
                        .toList());
    }

    /** Parses a file, but only for a caller that may create keys. The caller wipes the content and the password. */
    public static CertifiedKey read(KeyService keys, byte[] content, char[] password) {
        if (keys.token().policy().grants().stream()
                .noneMatch(it -> it.covers(keys.slot()) && it.rights().contains(Right.CREATE))) {
            throw TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, "import a key", Right.CREATE.text());
        }
        KeyOperations.checkLength("file", content, MAX_BYTES);
        if (password.length > MAX_PASSWORD_CHARS) {
            throw Refusal.malformed("The password must not be longer than " + MAX_PASSWORD_CHARS + " characters.");
        }
        KeyFile file =
                KeyFileReading.read(keys, content, new KeyFile.Access(password, password, null, MAX_ITERATIONS), true);
        try {
            return new CertifiedKey(keys, file);
        } catch (RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private List<KeyFile.Entry> all(ObjectClass objectClass) {
        return file.entries().stream()
                .filter(it -> it.objectClass() == objectClass)
                .toList();
    }

    /** Files have their certificates in any order. Those that do not belong to the chain are left out. */
    static List<ParsedCertificate> chainOf(KeyService keys, Octets publicKey, List<ParsedCertificate> given) {
        ParsedCertificate own = given.stream()
                .filter(it -> it.publicKey().equals(publicKey))
                .max(KeyCertificates.BY_EXPIRY)
                .orElseThrow(() -> Refusal.malformed("None of the certificates belongs to the key."));
        return new KeyCertificates(keys).chain(own, given);
    }

    /** Those that the private key will have, as far as they follow from its value. */
    public Attributes attributes() {
        return attributes;
    }

    /** Creates the key with its certificate and the issuers in one change. */
    public Key create(String name, KeyProperties properties) {
        Octets id = ObjectCreator.randomId();
        return keys.importKey(name, material(Optional.empty(), keys.spelling(name), id), properties.withId(id));
    }

    /**
     * Adds a version with its certificate and the issuers in one change, and selects it. If the latest version already has
     * this private key, it gets the certificate instead, so the call can be repeated.
     *
     * @param fits what the caller demands of the key
     */
    public Key addTo(PendingCertificate present, Precondition fits, VersionOptions options) {
        KeyTarget target = present.target().provided(fits, KeyOrigin.IMPORTED);
        if (!present.publicKey().equals(chain.getFirst().publicKey())) {
            return keys.rotation().addVersion(target, options, material(Optional.of(present.key()), "", Octets.EMPTY));
        }
        new ObjectCreator(keys.token()).requireUsable(present.latest().version(), attributes);
        KeyChange edit = new KeyChange.Edit(options.edits(), true);
        return present.certify(
                chain,
                target,
                Stream.concat(Stream.of(edit), options.then().stream()).toList());
    }

    /** It shares the value with the file. */
    private SuppliedKey material(Optional<Key> present, String label, Octets id) {
        List<Template> issuers = new KeyCertificates(keys).issuersToStore(present, true, chain);
        return new SuppliedKey(
                key,
                Stream.concat(Stream.of(chain.getFirst().template(label, id)), issuers.stream())
                        .toList());
    }

    /**
     * The chain of the selected version as PEM, or as PKCS#12 with an empty password. The file has the private key only if
     * that is readable, and the caller may export it. The caller wipes the result.
     */
    public static byte[] write(KeyService keys, Key key, boolean asPem) {
        Key.Version version = key.selectedVersion();
        List<ParsedCertificate> chain = new KeyCertificates(keys).chain(key);
        if (!ReadableKey.isPermitted(keys, keys.details(version).attributes())) {
            return write(key.name(), Optional.empty(), chain, asPem);
        }
        try (ReadableKey readable = ReadableKey.read(keys, version)) {
            return write(key.name(), Optional.of(readable), chain, asPem);
        }
    }

    private static byte[] write(String name, Optional<ReadableKey> key, List<ParsedCertificate> chain, boolean asPem) {
        if (asPem) {
            return Stream.concat(
                            key.map(CertifiedKey::pem).stream(), chain.stream().map(ParsedCertificate::pem))
                    .collect(Collectors.joining())
                    .getBytes(StandardCharsets.US_ASCII);
        }
        List<Octets> encoded = chain.stream().map(ParsedCertificate::encoded).toList();
        try {
            return new KeyFileWriter(name, key.map(ReadableKey::template), encoded)
                    .write(KeyFileFormat.PKCS12, new char[0]);
        } catch (KeyFileException e) {
            throw ReadableKey.refused(String.valueOf(e.getMessage()));
        }
    }

    private static String pem(ReadableKey key) {
        byte[] info = key.encoded();
        try {
            return PemText.of("PRIVATE KEY", info);
        } finally {
            Arrays.fill(info, (byte) 0);
        }
    }

    @Override
    public void close() {
        file.close();
    }
}
