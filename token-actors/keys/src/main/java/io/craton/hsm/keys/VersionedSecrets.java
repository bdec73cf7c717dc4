package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.List;

/**
 * Secrets such as passwords, which applications store and read back. A secret is a {@link Key} whose versions are private
 * data objects, so it is found, listed and destroyed like any key, and PKCS#11 applications can read it. Reading needs
 * the right to export.
 */
public final class VersionedSecrets {
    /** In Base64, it fits into one request of every protocol. */
    public static final int MAX_BYTES = 32 * 1024;

    private final TokenAccess token;

    VersionedSecrets(TokenAccess token) {
        this.token = token;
    }

    /**
     * Stores the first version.
     *
     * @throws Refusal NAME_TAKEN if a key or secret has the name
     */
    public Key create(String name, Octets value) {
        ObjectHandle created =
                token.create(name, session -> new HsmRequest.CreateObject(session, template(name, value)));
        return token.ask(new KeyRequest.Find(token.scope(), new KeySelector.WithHandle(created)));
    }

    /**
     * Stores the next version.
     *
     * @throws Refusal CONFLICT unless the selected version of {@code secret} is still current
     */
    public Key addVersion(Key secret, Octets value) {
        Key.Version current = requireSecret(secret.selectedVersion());
        return KeyService.after(token.inSession(session -> new KeyRequest.AddVersion(
                session,
                current.handle(),
                current.number(),
                0,
                Staging.NEVER,
                List.of(template(secret.name(), value)))));
    }

    /** @throws Refusal unless a secret can have this many bytes */
    public static void checkSize(int bytes) {
        if (bytes == 0 || bytes > MAX_BYTES) {
            throw Refusal.malformed("A secret must have between 1 and " + MAX_BYTES + " bytes.");
        }
    }

    public Octets read(Key.Version version) {
        ObjectHandle handle = requireSecret(version).handle();
        AttributeAnswer answer = token.inSession(
                        session -> new HsmRequest.GetAttributes(session, handle, List.of(AttributeType.VALUE)))
                .getFirst();
        if (answer instanceof AttributeAnswer.Value(AttributeValue.Bytes(Octets value))) {
            return value;
        }
        throw new Refusal(ProblemKind.NOT_ALLOWED, "Reading a secret needs the right to export it.");
    }

    /** @throws Refusal if this is the version of a key or a certificate */
    public static Key.Version requireSecret(Key.Version version) {
        if (!version.main().is(ObjectClass.DATA)) {
            throw Refusal.conflict(KeyWords.capitalized(KeyWords.of(version)) + " is not a secret.");
        }
        return version;
    }

    private static Template template(String name, Octets value) {
        checkSize(value.length());
        return Template.of(Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.LABEL, KeyWords.utf8(name))
                .put(AttributeType.VALUE, value)
                .build());
    }
}
