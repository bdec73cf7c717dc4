package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.crypto.seal.StorageCrypto;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.file.KeyFileException;
import io.craton.hsm.keys.file.KeyFileFormat;
import io.craton.hsm.keys.file.KeyFileWriter;
import io.craton.hsm.keys.token.TokenObject;
import java.util.List;
import java.util.Optional;

/**
 * The export of a key and its certificates to a file. It reads the key as C_GetAttributeValue does, so it reveals nothing
 * that the same session could not read through PKCS#11. Methods block, and throw a {@link Refusal}. Not thread-safe.
 */
public final class KeyFileExport {
    /** The password of a stolen file can be guessed without a limit. */
    private static final int MIN_PASSWORD_CHARS = 12;

    private final KeyService keys;
    private final TokenObject main;
    private final KeyFileFormat format;
    private final boolean hasKey;
    private final List<Octets> chain;

    /**
     * Checks that the selected object may be exported in this format.
     *
     * @param certificatesOnly leaves out the private key, which then need not be exportable
     */
    public KeyFileExport(KeyService keys, Key key, KeyFileFormat format, boolean certificatesOnly) {
        this.keys = keys;
        this.main = keys.object(key.selected());
        this.format = format;
        this.hasKey = !certificatesOnly && main.holdsKeyMaterial();
        if (hasKey) {
            checkKey(main);
        }
        List<Octets> certificates = chain(keys, main, key);
        Optional<String> mismatch = KeyFileWriter.mismatch(
                format, main.attributes().objectClass().filter(_ -> hasKey), certificates.size());
        if (mismatch.isPresent()) {
            throw ReadableKey.refused(mismatch.get());
        }
        this.chain = format == KeyFileFormat.PKCS8 ? List.of() : certificates;
    }

    /** The newest certificate of the key, and its issuers as far as the token has them. */
    private static List<Octets> chain(KeyService keys, TokenObject main, Key key) {
        KeyCertificates certificates = new KeyCertificates(keys);
        List<ParsedCertificate> chain = main.is(ObjectClass.CERTIFICATE)
                ? ParsedCertificate.of(main)
                        .map(it -> certificates.chain(key, it))
                        .orElse(List.of())
                : certificates.chain(key);
        return chain.stream().map(ParsedCertificate::encoded).toList();
    }

    /** Whether the file contains a private or secret key. */
    public boolean hasKey() {
        return hasKey;
    }

    /** What goes into the file. */
    public String inWords() {
        String certificates = Wording.count(chain.size(), "certificate");
        return hasKey
                ? main.inWords() + (chain.isEmpty() ? "" : " with " + certificates)
                : main.is(ObjectClass.CERTIFICATE) ? certificates : certificates + " of " + main.inWords();
    }

    /** @param length of the password in characters; empty if there is none */
    public void checkPassword(Optional<Integer> length) {
        if (!hasKey && format == KeyFileFormat.PEM) {
            return;
        }
        if (length.isEmpty()) {
            throw new Refusal(ProblemKind.PASSWORD_NEEDED, "The file needs a password.");
        }
        if (StorageCrypto.isValidated() && length.get() < StorageCrypto.MIN_PASSWORD_BYTES) {
            throw Refusal.malformed("In approved mode, the password must have at least "
                    + StorageCrypto.MIN_PASSWORD_BYTES + " characters.");
        }
        if (length.get() < MIN_PASSWORD_CHARS) {
            throw Refusal.malformed("The password must have at least " + MIN_PASSWORD_CHARS + " characters.");
        }
    }

    /** Returns the file. The caller wipes the password. */
    public byte[] write(char[] password) {
        checkPassword(Optional.of(password.length));
        if (!hasKey) {
            return write(Optional.empty(), password);
        }
        byte[] file;
        try (Template key = ReadableKey.template(keys, main, ReadableKey.VALUE)) {
            file = write(Optional.of(key), password);
        }
        // The key may have been suspended or limited while it was read and encrypted.
        checkKey(keys.object(main.handle()));
        return file;
    }

    private byte[] write(Optional<Template> key, char[] password) {
        try {
            return new KeyFileWriter(main.label().isEmpty() ? "key" : main.label(), key, chain).write(format, password);
        } catch (KeyFileException e) {
            throw ReadableKey.refused(String.valueOf(e.getMessage()));
        }
    }

    private void checkKey(TokenObject key) {
        ReadableKey.check(keys, key, KeyState.ACTIVE);
    }
}
