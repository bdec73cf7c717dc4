package io.craton.hsm.keys.transfer;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenObject;
import java.util.List;
import java.util.Optional;

/** The RSA keys under which other keys are transferred. Methods block, and throw a {@link Refusal}. */
public record TransportKeys(KeyService keys) {
    /**
     * A label that an operator has chosen. It obeys the {@link NameRules}, so it cannot be one that the key service
     * reserves for its own wrapping key. Creating it checks that, before a request waits for its approval.
     */
    public record Label(String text) {
        public Label {
            NameRules.check(text);
        }
    }

    static final int BITS = 3_072;

    private static final AttributeValue ONLY_TRANSFERS = AttributeValue.of(List.of(TransferFile.MECHANISM));

    /** The private key can never decrypt, or unwrap the inner AES key on its own, or unwrap to a readable key. */
    private static final Attributes PRIVATE_KEY = Attributes.builder()
            .put(AttributeType.PRIVATE, true)
            .put(AttributeType.SENSITIVE, true)
            .put(AttributeType.EXTRACTABLE, false)
            .put(AttributeType.UNWRAP, true)
            .put(AttributeType.DECRYPT, false)
            .put(AttributeType.DECAPSULATE, false)
            .put(AttributeType.DERIVE, false)
            .put(AttributeType.SIGN, false)
            .put(AttributeType.SIGN_RECOVER, false)
            .put(AttributeType.MODIFIABLE, false)
            .put(AttributeType.COPYABLE, false)
            .put(AttributeType.ALLOWED_MECHANISMS, ONLY_TRANSFERS)
            .put(
                    AttributeType.UNWRAP_TEMPLATE,
                    AttributeValue.of(Attributes.builder()
                            .put(AttributeType.SENSITIVE, true)
                            .build()))
            .build();

    private static final Attributes PUBLIC_KEY = Attributes.builder()
            .put(AttributeType.WRAP, true)
            .put(AttributeType.ENCRYPT, false)
            .put(AttributeType.VERIFY, false)
            .put(AttributeType.MODIFIABLE, false)
            .put(AttributeType.COPYABLE, false)
            .put(AttributeType.ALLOWED_MECHANISMS, ONLY_TRANSFERS)
            .build();

    /** The attributes of a key that {@link #isOwn}. */
    public static final Attributes OWN = Attributes.builder()
            .put(ObjectClass.PRIVATE_KEY)
            .put(KeyType.RSA)
            .put(AttributeType.LOCAL, true)
            .put(AttributeType.ALWAYS_SENSITIVE, true)
            .put(AttributeType.NEVER_EXTRACTABLE, true)
            .putAll(PRIVATE_KEY)
            .build();

    private static final Attributes TRUSTED = Attributes.builder()
            .put(ObjectClass.PUBLIC_KEY)
            .put(KeyType.RSA)
            .put(AttributeType.WRAP, true)
            .put(AttributeType.TRUSTED, true)
            .build();

    /** For an RSA key that an application generates as its own transport key. */
    public static final KeyProperties PROPERTIES = KeyProperties.DEFAULT
            .withPart(ObjectClass.PRIVATE_KEY, PRIVATE_KEY)
            .withPart(ObjectClass.PUBLIC_KEY, PUBLIC_KEY);

    /** Whether a key was generated with all restrictions of a transport key. */
    public static boolean isOwn(Attributes key) {
        return key.matches(OWN);
    }

    /** The refusal of another key that has the label of a wrapping key. */
    static Refusal notOwn(String label) {
        return Refusal.conflict("The key " + Wording.quote(label) + " was not generated as a transport key, or was"
                + " restored from a backup. Have an operator destroy it, and request the wrapping key again.");
    }

    /** Imports what is wrapped for this version. Any other kind of key could decrypt that, or have a known value. */
    public WrappedImport imports(Key.Version version) {
        if (!isOwn(keys.object(version.handle()).attributes())) {
            throw Refusal.malformed("The wrapping key must have been generated to only import keys.");
        }
        return new WrappedImport(keys.namedKeys(), version::handle);
    }

    /** The SHA-256 of a SubjectPublicKeyInfo. */
    public static String fingerprint(Octets publicKey) {
        return Sha256.hex(publicKey.toByteArray());
    }

    /** The keys with which this token receives. */
    public List<TokenObject> own() {
        return keys.token().search(OWN);
    }

    /** The public keys that the security officer trusts for wrapping. */
    public List<TokenObject> trusted() {
        return keys.token().search(TRUSTED);
    }

    /** Generates a transport key unless the token has one with this label, so that a request can be repeated. */
    public TokenObject prepare(Label label) {
        return prepare(label.text(), BITS, Attributes.NONE);
    }

    /** Also for the labels that the key service makes itself, which may be reserved. See {@link #generate}. */
    TokenObject prepare(String label, int bits, Attributes only) {
        return keys.token().search(privateKey(label, only)).stream()
                .findFirst()
                .orElseGet(() -> TokenObject.of(
                        generate(label, bits, only, KeyCreation.DEFAULT).main()));
    }

    /** The attributes by which the result of {@link #generate} is known. */
    static Attributes privateKey(String label, Attributes only) {
        return OWN.toBuilder()
                .putAll(only)
                .put(AttributeType.LABEL, Octets.utf8(label))
                .build();
    }

    /** @param only restrictions of the private key that replace those of a transport key */
    Key generate(String label, int bits, Attributes only, KeyCreation creation) {
        Attributes identity = ObjectCreator.identity(label, ObjectCreator.randomId());
        Attributes publicKey = identity.toBuilder()
                .putAll(PUBLIC_KEY)
                .putAll(only)
                .remove(AttributeType.UNWRAP_TEMPLATE)
                .put(AttributeType.MODULUS_BITS, bits)
                .build();
        Attributes privateKey =
                identity.toBuilder().putAll(PRIVATE_KEY).putAll(only).build();
        return keys.token()
                .createKey(
                        label,
                        creation,
                        new HsmRequest.GenerateKeyPair(
                                keys.token().asUser(),
                                Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                                Template.of(publicKey),
                                Template.of(privateKey)));
    }

    /** Reads the public key of another token's transport key, and checks it against the confirmed fingerprint. */
    public static Octets confirmed(String pem, String fingerprint) {
        Octets info = Octets.wrap(PemText.read("PUBLIC KEY", pem).orElse(new byte[0]));
        if (modulusBytes(info) * Byte.SIZE < BITS) {
            throw Refusal.malformed("A transport key is an RSA public key of at least " + BITS + " bits, in PEM.");
        }
        if (!fingerprint(info).equalsIgnoreCase(fingerprint.replaceAll("[\\s:]", ""))) {
            throw Refusal.malformed("The fingerprint is not that of this public key. Ask the receiver for both again.");
        }
        return info;
    }

    private static int modulusBytes(Octets info) {
        try {
            return KeyTemplates.publicKey(info.toByteArray())
                    .bytes(AttributeType.MODULUS)
                    .orElse(Octets.EMPTY)
                    .length();
        } catch (Der.MalformedException e) {
            return 0;
        }
    }

    /** Trusts a {@link #confirmed} key unless the token already does. Needs the security officer's login. */
    public TokenObject trust(Label chosen, Octets publicKey) {
        String label = chosen.text();
        Optional<TokenObject> known = trusted().stream()
                .filter(it -> it.label().equals(label) || it.publicKey().equals(publicKey))
                .findFirst();
        if (known.filter(it -> !it.publicKey().equals(publicKey)).isPresent()) {
            throw Refusal.conflict("The token already trusts another transport key as " + Wording.quote(label) + ".");
        }
        Attributes trusted = ObjectCreator.publicKey(publicKey).toBuilder()
                .put(AttributeType.PUBLIC_KEY_INFO, publicKey)
                .putAll(ObjectCreator.identity(label, ObjectCreator.randomId()))
                .putAll(PUBLIC_KEY)
                .put(AttributeType.TRUSTED, true)
                .build();
        return known.orElseGet(() -> keys.object(
                keys.token().inSession(session -> new HsmRequest.CreateObject(session, Template.of(trusted)))));
    }

    /** The trusted key with this label or fingerprint. */
    TokenObject receiver(String name) {
        List<TokenObject> named = trusted().stream()
                .filter(it ->
                        it.label().equals(name) || fingerprint(it.publicKey()).equalsIgnoreCase(name))
                .toList();
        if (named.stream().map(TokenObject::publicKey).distinct().count() > 1) {
            throw Refusal.conflict("Several transport keys have this label. Use the fingerprint.");
        }
        if (named.isEmpty()) {
            throw Refusal.conflict("The token trusts no transport key " + Wording.quote(name)
                    + ". A security officer adds it with 'craton-admin transfer trust'.");
        }
        return named.getFirst();
    }

    /** The private key that belongs to a public transport key. */
    ObjectHandle ownWith(Octets publicKey) {
        Attributes wanted =
                OWN.toBuilder().put(AttributeType.PUBLIC_KEY_INFO, publicKey).build();
        return keys.token().find(wanted).stream()
                .findFirst()
                .orElseThrow(() -> Refusal.conflict("The file is for the transport key " + fingerprint(publicKey)
                        + ", which this token does not have."));
    }
}
