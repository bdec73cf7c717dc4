package io.craton.hsm.keys.file;

import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.PemBlock;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;

/** Recognises the format of a file, and reads PEM and plain DER. */
final class KeyFileReader {
    private final Entries entries;
    private final Password password;
    private final Password keyPassword;

    private KeyFileReader(Entries entries, Password password, Password keyPassword) {
        this.entries = entries;
        this.password = password;
        this.keyPassword = keyPassword;
    }

    static KeyFile read(byte[] file, KeyFile.Access access, SecretStore secrets) throws KeyFileException {
        try (Scratch scratch = new Scratch();
                Entries entries = new Entries(access.alias(), secrets)) {
            new KeyFileReader(
                            entries,
                            new Password(access.password(), scratch),
                            new Password(access.keyPassword(), scratch))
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
        } else if (!pem(file) && file.length > 0 && file[0] == Der.SEQUENCE) {
            der(Ber.toDer(file, password.scratch()), file);
        }
    }

    /** Returns false if the file has no PEM blocks. */
    private boolean pem(byte[] file) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        char[] text = new char[file.length];
        List<PemBlock> blocks = List.of();
        try {
            for (int i = 0; i < file.length; i++) {
                text[i] = (char) (file[i] & 0xff);
            }
            blocks = PemBlock.read(text);
            for (PemBlock block : blocks) {
                block(
                        block.label(),
                        block.encryption().isEmpty()
                                ? block.content()
                                : new PasswordCiphers(keyPassword)
                                        .decryptTraditional(block.encryption(), block.content()));
            }
            return !blocks.isEmpty();
        } finally {
            Arrays.fill(text, '\0');
            blocks.forEach(PemBlock::close);
        }
    }

    private void block(String label, byte[] content)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        switch (label) {
            case "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY" -> entries.privateKey("", label, content);
            case "ENCRYPTED PRIVATE KEY" ->
                entries.pkcs8(
                        "", new PasswordCiphers(keyPassword).decryptKey(new Der.Reader(content).enter(Der.SEQUENCE)));
            case "PUBLIC KEY" -> entries.publicKey(content);
            case "CERTIFICATE" -> entries.certificate("", content);
            case "EC PARAMETERS" -> {
                // OpenSSL writes them before a key that repeats them.
            }
            default -> throw KeyFileException.unsupported("the format " + label);
        }
    }

    /** The first fields tell the structures apart. A certificate is stored as it was signed. */
    private void der(byte[] der, byte[] original)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        Der.Reader fields = new Der.Reader(der).enter(Der.SEQUENCE);
        if (fields.nextIs(Der.SEQUENCE)) {
            fields.enter(Der.SEQUENCE);
            if (fields.nextIs(Der.SEQUENCE)) {
                entries.certificate("", original);
            } else {
                block(fields.nextIs(Der.BIT_STRING) ? "PUBLIC KEY" : "ENCRYPTED PRIVATE KEY", der);
            }
        } else if (fields.unsigned()[0] == Pkcs12Reader.VERSION) {
            new Pkcs12Reader(entries, password, keyPassword).read(fields);
        } else if (fields.nextIs(Der.SEQUENCE)) {
            block("PRIVATE KEY", der);
        } else {
            block(fields.nextIs(Der.INTEGER) ? "RSA PRIVATE KEY" : "EC PRIVATE KEY", der);
        }
    }
}
