package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.file.KeyFileException;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import java.util.ArrayList;
import java.util.List;

/** Parses key files for an import, and describes their content for messages. */
public final class KeyFileReading {
    /** Keeps a description within the size limit of an approval request. */
    private static final int MAX_NAMED = 6;

    private KeyFileReading() {}

    /**
     * Parses a file, which can take seconds and is therefore a slow operation. The caller wipes the content and the passwords, and closes the result.
     *
     * @param hasPassword false if the caller gave none, and an empty one is tried
     * @throws Refusal PASSWORD_NEEDED, or MALFORMED_REQUEST with the reason
     */
    public static KeyFile read(KeyService keys, byte[] content, KeyFile.Access access, boolean hasPassword) {
        return keys.token().computeSlowly(() -> parse(keys, content, access, hasPassword));
    }

    private static KeyFile parse(KeyService keys, byte[] content, KeyFile.Access access, boolean hasPassword) {
        try {
            return KeyFile.read(content, access, keys.secretMemory());
        } catch (KeyFileException e) {
            throw e.isWrongPassword() && !hasPassword
                    ? new Refusal(ProblemKind.PASSWORD_NEEDED, "The file is protected by a password.")
                    : Refusal.malformed("The file cannot be imported: " + e.getMessage() + ".");
        }
    }

    static ParsedCertificate certificate(KeyFile.Entry entry) {
        return ParsedCertificate.parse(
                        entry.attributes().bytes(AttributeType.VALUE).orElseThrow())
                .orElseThrow(() -> Refusal.malformed("The file cannot be imported: a certificate is malformed."));
    }

    /** The attributes that an object of the file would have. Refuses one that the token does not accept. */
    static Attributes checked(KeyService keys, KeyFile.Entry source, Template template) {
        try {
            return new ObjectCreator(keys.token()).check(template);
        } catch (Refusal refusal) {
            throw ObjectCreator.reason(refusal)
                    .map(reason -> new Refusal(
                            ProblemKind.REFUSED, "The token does not accept " + inWords(source) + ": " + reason + "."))
                    .orElse(refusal);
        }
    }

    /** Names the first objects of a file, and counts the others. */
    public static String inWords(KeyFile file) {
        List<String> parts = new ArrayList<>(file.entries().stream()
                .limit(MAX_NAMED)
                .map(KeyFileReading::inWords)
                .toList());
        if (file.entries().size() > MAX_NAMED) {
            parts.add(Wording.count(file.entries().size() - MAX_NAMED, "other object"));
        }
        return KeyWording.list(parts);
    }

    /** For example {@code a private key (RSA 3072)} or {@code the certificate "CN=web"}. */
    static String inWords(KeyFile.Entry entry) {
        Attributes object = entry.attributes();
        if (entry.objectClass() == ObjectClass.CERTIFICATE) {
            String subject = ParsedCertificate.parse(
                            object.bytes(AttributeType.VALUE).orElseThrow())
                    .map(ParsedCertificate::subject)
                    .orElse("(malformed)");
            return "the certificate " + Wording.quote(Printable.shortened(subject));
        }
        if (entry.objectClass() == ObjectClass.PUBLIC_KEY) {
            Octets info = object.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
            return "a public key (SHA-256 " + Sha256.hex(info.toByteArray()) + ")";
        }
        return "a " + KeyWording.word(entry.objectClass()).replace('-', ' ') + " (" + KeySpec.describe(object)
                + (entry.alias().isEmpty() ? "" : ", alias " + Wording.quote(Printable.shortened(entry.alias())))
                + ")";
    }
}
