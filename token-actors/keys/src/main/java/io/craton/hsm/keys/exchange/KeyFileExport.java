package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.TokenObject;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.file.KeyFileException;
import io.craton.hsm.keys.file.KeyFileFormat;
import io.craton.hsm.keys.file.KeyFileWriter;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The export of a key and its certificates to a file. It reads the key as C_GetAttributeValue does, so it reveals nothing
 * that the same session could not read through PKCS#11. Methods block, and throw a {@link Refusal}. Not thread-safe.
 */
public final class KeyFileExport {
    /** The password of a stolen file can be guessed without a limit. */
    public static final int MIN_PASSWORD_CHARS = 12;

    private static final List<AttributeType> MATERIAL = Arrays.stream(AttributeType.values())
            .filter(type -> type.isKeyMaterial() && type != AttributeType.VENDOR_HMAC_KEY)
            .toList();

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
            throw refused(mismatch.get());
        }
        this.chain = format == KeyFileFormat.PKCS8 ? List.of() : certificates;
    }

    /** The newest certificate of the key, and its issuers as far as the token has them. */
    private static List<Octets> chain(KeyService keys, TokenObject main, Key key) {
        KeyCertificates certificates = new KeyCertificates(keys);
        List<TokenObject> own =
                main.is(ObjectClass.CERTIFICATE) ? List.of(main) : certificates.of(key.selectedVersion());
        // A certificate that states no public key belongs to the key by its ID alone.
        Octets publicKey = main.isKey() ? main.bytes(AttributeType.PUBLIC_KEY_INFO) : Octets.EMPTY;
        return own.reversed().stream()
                .flatMap(object -> ParsedCertificate.of(object).stream())
                .filter(it -> publicKey.isEmpty() || it.publicKey().equals(publicKey))
                .limit(1)
                .flatMap(first -> certificates.chain(key, first).stream())
                .map(ParsedCertificate::encoded)
                .toList();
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
        try (Template key = readKey()) {
            file = write(Optional.of(key), password);
        }
        // The key may have been suspended or limited while it was read and encrypted.
        checkKey(keys.object(main.handle()));
        return file;
    }

    private Template readKey() {
        List<AttributeAnswer> answers =
                keys.token().inSession(session -> new HsmRequest.GetAttributes(session, main.handle(), MATERIAL));
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i) instanceof AttributeAnswer.Material(Secret value)) {
                material.put(MATERIAL.get(i), value);
            }
        }
        if (material.isEmpty()) {
            throw refused("the token does not reveal its value. In approved mode, this applies to keys that were"
                    + " created in standard mode");
        }
        return Template.of(main.attributes(), material);
    }

    private byte[] write(Optional<Template> key, char[] password) {
        try {
            return new KeyFileWriter(main.label().isEmpty() ? "key" : main.label(), key, chain).write(format, password);
        } catch (KeyFileException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    /** A copy in a file has no state, so only an active key may leave. */
    private void checkKey(TokenObject key) {
        Optional<String> obstacle = obstacle(key.attributes());
        if (obstacle.isPresent()) {
            throw refused(obstacle.get());
        }
        AttributeAnswer answer = keys.token()
                .inSession(session ->
                        new HsmRequest.GetAttributes(session, key.handle(), List.of(AttributeType.VENDOR_KEY_STATE)))
                .getFirst();
        Optional<KeyState> state = answer instanceof AttributeAnswer.Value(AttributeValue.Number(long id))
                ? KeyState.withId(id)
                : Optional.empty();
        if (!state.equals(Optional.of(KeyState.ACTIVE))) {
            throw refused(
                    "its state is " + state.map(KeyState::word).orElse("unknown") + ", which a copy would not enforce");
        }
    }

    /** The reason in the attributes of the key, as a clause. */
    private static Optional<String> obstacle(Attributes key) {
        if (!key.flag(AttributeType.EXTRACTABLE)) {
            return Optional.of("it is not extractable (CKA_EXTRACTABLE), so it never leaves the token");
        }
        if (key.flag(AttributeType.SENSITIVE)) {
            return Optional.of("it is sensitive (CKA_SENSITIVE), so it leaves the token only wrapped by another key");
        }
        if (key.has(AttributeType.VENDOR_USAGE_LIMITS)) {
            return Optional.of("it has usage limits, which a copy would not enforce");
        }
        if (key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return Optional.of("it needs the PIN for each use, and a copy would not");
        }
        if (key.flag(AttributeType.WRAP_WITH_TRUSTED)) {
            return Optional.of("it may leave the token only wrapped by a trusted key (CKA_WRAP_WITH_TRUSTED)");
        }
        return Optional.empty();
    }

    private static Refusal refused(String reason) {
        return Refusal.conflict("The key cannot be exported: " + reason + ".");
    }
}
