package io.craton.hsm.keys.file;

import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.PemBlock;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import java.nio.CharBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognises the format of a file, and reads PEM and plain DER. */
final class KeyFileReader {
    /** Programs mix these labels up, so the content decides what a block is. */
    private static final Set<String> LABELS = Set.of(
            "PRIVATE KEY",
            "RSA PRIVATE KEY",
            "EC PRIVATE KEY",
            "PUBLIC KEY",
            "RSA PUBLIC KEY",
            "CERTIFICATE",
            "X509 CERTIFICATE",
            "PKCS7",
            "PKCS #7 SIGNED DATA",
            "CMS",
            "PKCS12");

    private static final int DSA_KEY_NUMBERS = 6;

    private final Entries entries;
    private final Password password;
    private final Password keyPassword;
    private final Scratch scratch;

    private KeyFileReader(Entries entries, Password password, Password keyPassword) {
        this.entries = entries;
        this.password = password;
        this.keyPassword = keyPassword;
        this.scratch = password.scratch();
    }

    static KeyFile read(byte[] file, KeyFile.Access access, SecretStore secrets) throws KeyFileException {
        try {
            return read(file, access, secrets, Password.Empty.TERMINATOR);
        } catch (KeyFileException e) {
            if (!e.isWrongPassword()) {
                throw e;
            }
            return access.password().length == 0
                    ? read(file, access, secrets, Password.Empty.NO_BYTES)
                    : readWithMarkedPassword(file, access, secrets).orElseThrow(() -> e);
        }
    }

    /** Version 1.0.0 took the byte order mark of a password file as part of the password of an export. */
    private static Optional<KeyFile> readWithMarkedPassword(byte[] file, KeyFile.Access access, SecretStore secrets) {
        char[] marked = CharBuffer.allocate(1 + access.password().length)
                .put('\uFEFF')
                .put(access.password())
                .array();
        try {
            KeyFile.Access withMark = new KeyFile.Access(marked, marked, access.alias(), access.maxIterations());
            return Optional.of(read(file, withMark, secrets, Password.Empty.TERMINATOR));
        } catch (KeyFileException _) {
            // The caller reports the failure with the password that was given.
            return Optional.empty();
        } finally {
            Arrays.fill(marked, '\0');
        }
    }

    private static KeyFile read(byte[] file, KeyFile.Access access, SecretStore secrets, Password.Empty empty)
            throws KeyFileException {
        try (Scratch scratch = new Scratch(access.maxIterations());
                Entries entries = new Entries(access.alias(), secrets)) {
            new KeyFileReader(
                            entries,
                            new Password(access.password(), empty, scratch),
                            new Password(access.keyPassword(), empty, scratch))
                    .read(file);
            return entries.handOver();
        } catch (Der.MalformedException e) {
            throw new KeyFileException(e.getMessage() == null ? "it is damaged" : e.getMessage());
        } catch (GeneralSecurityException e) {
            // A provider has refused a length or a parameter from the file.
            throw KeyFileException.wrongPassword();
        }
    }

    private void read(byte[] file) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        if (JavaKeystoreReader.recognises(file)) {
            new JavaKeystoreReader(entries, password, keyPassword).read(file);
        } else if (!text(file) && file[0] == Der.SEQUENCE) {
            der(file);
        }
    }

    /** Returns false if the file is in none of the text formats. Refuses an empty file. */
    private boolean text(byte[] file) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        char[] text = new char[file.length];
        try {
            for (int i = 0; i < file.length; i++) {
                text[i] = (char) (file[i] & 0xff);
            }
            Optional<String> other = OtherFiles.describe(CharBuffer.wrap(text));
            if (other.isPresent()) {
                throw new KeyFileException(other.get());
            }
            return pem(text) || new OpenSshReader(entries, keyPassword).readPublic(CharBuffer.wrap(text));
        } finally {
            Arrays.fill(text, '\0');
        }
    }

    private boolean pem(char[] text) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        List<PemBlock> blocks = PemBlock.read(text);
        try {
            for (PemBlock block : blocks) {
                block(block);
            }
            if (!blocks.isEmpty() && entries.isEmpty() && !isRead(blocks.getFirst())) {
                throw new KeyFileException("it contains no key or certificate, but a PEM block of the type "
                        + blocks.getFirst().label());
            }
            return !blocks.isEmpty();
        } finally {
            blocks.forEach(PemBlock::close);
        }
    }

    private static boolean isRead(PemBlock block) {
        return LABELS.contains(block.label());
    }

    /** Skips what accompanies keys and certificates, such as parameters, requests and revocation lists. */
    private void block(PemBlock block) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        String label = block.label();
        if (isRead(block)) {
            der(
                    block.encryption().isEmpty()
                            ? block.content()
                            : new PasswordCiphers(keyPassword).decryptTraditional(block.encryption(), block.content()));
        } else if (label.equals("ENCRYPTED PRIVATE KEY")) {
            encryptedKey(Ber.toDer(block.content(), scratch));
        } else if (label.equals("OPENSSH PRIVATE KEY")) {
            new OpenSshReader(entries, keyPassword).readPrivate(block.content());
        } else if (label.equals("TRUSTED CERTIFICATE")) {
            // OpenSSL's trust settings follow the certificate.
            entries.certificate(
                    "", new Der.Reader(block.content()).whole(Der.SEQUENCE).toByteArray());
        } else if (label.endsWith(" KEY")) {
            throw KeyFileException.unsupported("the format " + label);
        }
    }

    /** The first fields tell the structures apart. */
    private void der(byte[] encoded) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        byte[] der = Ber.fileToDer(encoded, scratch);
        Der.Reader fields = new Der.Reader(der).enter(Der.SEQUENCE);
        if (fields.nextIs(Der.OBJECT_IDENTIFIER)) {
            pkcs7(fields);
        } else if (fields.nextIs(Der.SEQUENCE)) {
            Der.Reader first = fields.enter(Der.SEQUENCE);
            if (fields.nextIs(Der.SEQUENCE)) {
                requireCertificate(first);
                // It is stored as it was signed.
                entries.certificate(
                        "", new Der.Reader(encoded).whole(Der.SEQUENCE).toByteArray());
            } else if (fields.nextIs(Der.BIT_STRING)) {
                entries.publicKey(der);
            } else {
                encryptedKey(der);
            }
        } else {
            numbered(scratch.secret(fields.unsigned()), fields, der);
        }
    }

    private void encryptedKey(byte[] der) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        entries.pkcs8("", new PasswordCiphers(keyPassword).decryptKey(new Der.Reader(der).enter(Der.SEQUENCE)));
    }

    /** The structures that begin with a number, which is usually their version. */
    private void numbered(byte[] first, Der.Reader fields, byte[] der)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        if (first.length > 1) {
            byte[] exponent = fields.unsigned();
            if (fields.hasMore() || (exponent[exponent.length - 1] & 1) == 0 || exponent.length >= first.length) {
                throw new KeyFileException(
                        "it contains no key or certificate, but parameters for DSA or Diffie-Hellman");
            }
            entries.publicKey(RsaEncoding.spki(first, exponent));
        } else if (first[0] == Pkcs12Reader.VERSION) {
            new Pkcs12Reader(entries, password, keyPassword).read(fields);
        } else if (fields.nextIs(Der.SEQUENCE)) {
            entries.pkcs8("", der);
        } else if (!fields.nextIs(Der.INTEGER)) {
            entries.privateKey("", "EC PRIVATE KEY", der);
        } else if (1 + countNumbers(fields) == DSA_KEY_NUMBERS) {
            throw new KeyFileException("DSA keys are not supported");
        } else {
            entries.privateKey("", "RSA PRIVATE KEY", der);
        }
    }

    private static int countNumbers(Der.Reader fields) throws Der.MalformedException {
        int count = 0;
        for (; fields.nextIs(Der.INTEGER); count++) {
            fields.enter(Der.INTEGER);
        }
        return count;
    }

    /** Certificates, revocation lists (RFC 5280) and requests (RFC 2986) differ only in their signed part. */
    private static void requireCertificate(Der.Reader signed) throws Der.MalformedException, KeyFileException {
        if (signed.nextIs(Der.CONTEXT_0)) {
            return;
        }
        if (signed.nextIs(Der.INTEGER)) {
            signed.enter(Der.INTEGER);
        }
        signed.enter(Der.SEQUENCE);
        signed.enter(Der.SEQUENCE);
        if (!signed.nextIs(Der.SEQUENCE)) {
            throw new KeyFileException("it contains no key or certificate, but a "
                    + (signed.nextIs(Der.CONTEXT_0) ? "certificate request" : "revocation list"));
        }
    }

    /** The certificates of a SignedData (RFC 5652, section 5.1), as CAs deliver their chains. */
    private void pkcs7(Der.Reader info) throws Der.MalformedException, KeyFileException {
        if (Oid.read(info) != Oid.SIGNED_DATA) {
            throw new KeyFileException("it is a PKCS#7 or CMS message, and not a certificate chain");
        }
        Der.Reader fields = info.enter(Der.CONTEXT_0).enter(Der.SEQUENCE);
        fields.unsigned();
        fields.enter(Der.SET);
        fields.enter(Der.SEQUENCE);
        if (fields.nextIs(Der.CONTEXT_0)) {
            for (Der.Reader chain = fields.enter(Der.CONTEXT_0); chain.hasMore(); ) {
                entries.certificate("", chain.whole(Der.SEQUENCE).toByteArray());
            }
        }
    }
}
