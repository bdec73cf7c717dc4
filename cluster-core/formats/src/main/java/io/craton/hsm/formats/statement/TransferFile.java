package io.craton.hsm.formats.statement;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A key on its way to another token; see docs/advanced/key-transfer.md. Immutable.
 *
 * @param manifest DER; its digest is an input of the wrapping, so the key cannot be unwrapped with another manifest
 */
public record TransferFile(Octets manifest, Octets wrappedKey) {
    public static final Mechanism MECHANISM = Mechanism.RSA_AES_KEY_WRAP;

    /** With its statement, the text still fits into an API request. */
    public static final int MAX_BYTES = 20 * 1024;

    private static final int MAX_RELATED = 16;
    private static final int AES_BITS = 256;
    private static final String LABEL = "CRATON KEY TRANSFER";
    private static final Octets VERSION = Octets.ofHex("01");

    /**
     * @param transportKey the SubjectPublicKeyInfo that the key is wrapped for
     * @param key the attributes of the private or secret key
     * @param related its public keys and certificates
     * @param constraints those of the key that mean something in another token
     */
    public record Manifest(Octets transportKey, Attributes key, List<Attributes> related, Restrictions constraints) {
        public Octets encode() {
            return Octets.wrap(Der.element(
                    Der.SEQUENCE,
                    Der.unsigned(VERSION.toByteArray()),
                    transportKey.toByteArray(),
                    attributes(key).toByteArray(),
                    Der.sequence(related.stream().map(Manifest::attributes).toList()),
                    constraints.encode()));
        }

        private static Octets attributes(Attributes object) {
            return Octets.wrap(Der.element(Der.OCTET_STRING, AttributesCodec.encode(object)));
        }
    }

    /**
     * The constraints that travel with a key. Only an active key that permits all its operations leaves its token, and
     * it arrives as the first version of a new key, so the others have no meaning there.
     */
    public record Restrictions(
            long expiresMillis,
            long processStartMillis,
            long versionLifetimeMillis,
            boolean isDeletionProtected,
            boolean isImportOnly) {
        public static final Restrictions NONE =
                new Restrictions(VersionConstraints.NEVER, VersionConstraints.ALWAYS, 0, false, false);

        public static Restrictions of(KeyConstraints key, VersionConstraints version) {
            return new Restrictions(
                    version.expiresMillis(),
                    version.processStartMillis(),
                    key.versionLifetimeMillis(),
                    key.isDeletionProtected(),
                    key.isImportOnly());
        }

        /** @throws Refusal if a value is out of range */
        public List<KeyEdit> edits() {
            return equals(NONE)
                    ? List.of()
                    : List.of(
                            new KeyEdit.Expires(expiresMillis),
                            new KeyEdit.ProcessStart(processStartMillis),
                            new KeyEdit.VersionLifetime(versionLifetimeMillis),
                            new KeyEdit.DeletionProtection(isDeletionProtected),
                            new KeyEdit.ImportOnly(isImportOnly));
        }

        private byte[] encode() {
            if (equals(NONE)) {
                return new byte[0];
            }
            long start = Math.max(0, processStartMillis);
            return Der.sequence(LongStream.of(
                            expiresMillis,
                            start,
                            versionLifetimeMillis,
                            isDeletionProtected ? 1 : 0,
                            isImportOnly ? 1 : 0)
                    .mapToObj(it ->
                            Octets.wrap(Der.unsigned(BigInteger.valueOf(it).toByteArray())))
                    .toList());
        }

        private static Restrictions read(Der.Reader fields) throws Der.MalformedException {
            long expires = number(fields);
            long start = number(fields);
            Restrictions all = new Restrictions(
                    expires,
                    start == 0 ? VersionConstraints.ALWAYS : start,
                    number(fields),
                    number(fields) != 0,
                    number(fields) != 0);
            fields.requireEnd();
            return all;
        }

        private static long number(Der.Reader from) throws Der.MalformedException {
            BigInteger number = new BigInteger(1, from.unsigned());
            if (number.bitLength() >= Long.SIZE) {
                throw new Der.MalformedException("a constraint is out of range");
            }
            return number.longValue();
        }
    }

    /** The parameters of {@link #MECHANISM} for an encoded manifest. */
    public static MechanismParameters parameters(Octets manifest) {
        Octets label = Octets.wrap(Sha256.newDigest().digest(manifest.toByteArray()));
        return new MechanismParameters.RsaAes(
                AES_BITS, new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, label));
    }

    public byte[] encode() {
        return Der.element(
                Der.SEQUENCE, manifest.toByteArray(), Der.element(Der.OCTET_STRING, wrappedKey.toByteArray()));
    }

    public String pem() {
        return PemText.of(LABEL, encode());
    }

    public static TransferFile parse(String text) throws Der.MalformedException {
        byte[] bytes =
                PemText.read(LABEL, text).orElseThrow(() -> new Der.MalformedException("it has no PEM block " + LABEL));
        if (bytes.length > MAX_BYTES) {
            throw new Der.MalformedException("it has more than " + MAX_BYTES + " bytes");
        }
        Der.Reader all = new Der.Reader(bytes);
        Der.Reader fields = all.enter(Der.SEQUENCE);
        all.requireEnd();
        TransferFile file = new TransferFile(
                fields.whole(Der.SEQUENCE),
                Octets.wrap(fields.enter(Der.OCTET_STRING).rest()));
        fields.requireEnd();
        return file;
    }

    /** What follows the block in a text that {@link #parse} accepts: the statement of the source, if there is one. */
    public static String statementOf(String text) {
        String end = "-----END " + LABEL + "-----";
        return text.substring(text.indexOf(end) + end.length()).strip();
    }

    /** The result is not authentic until the key has been unwrapped. */
    public Manifest readManifest() throws Der.MalformedException {
        Der.Reader fields = new Der.Reader(manifest.toByteArray()).enter(Der.SEQUENCE);
        if (!VERSION.equals(Octets.wrap(fields.unsigned()))) {
            throw new Der.MalformedException("it has a newer format");
        }
        Octets transportKey = fields.whole(Der.SEQUENCE);
        Attributes key = attributes(fields);
        Der.Reader list = fields.enter(Der.SEQUENCE);
        Restrictions constraints = fields.hasMore() ? Restrictions.read(fields.enter(Der.SEQUENCE)) : Restrictions.NONE;
        fields.requireEnd();
        List<Attributes> related = new ArrayList<>();
        while (list.hasMore() && related.size() < MAX_RELATED) {
            related.add(attributes(list));
        }
        list.requireEnd();
        return new Manifest(transportKey, key, List.copyOf(related), constraints);
    }

    private static Attributes attributes(Der.Reader from) throws Der.MalformedException {
        try {
            return AttributesCodec.decode(from.enter(Der.OCTET_STRING).rest());
        } catch (CorruptRecordException e) {
            throw new Der.MalformedException(String.valueOf(e.getMessage()));
        }
    }
}
