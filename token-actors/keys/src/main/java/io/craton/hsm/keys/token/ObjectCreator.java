package io.craton.hsm.keys.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates and creates imported objects. The caller keeps ownership of all templates. */
public record ObjectCreator(TokenAccess token) {
    public static final int MAX_PER_CHANGE = HsmRequest.CreateObjects.MAX_OBJECTS;

    private static final int ID_BYTES = 16;

    /** The faults that are about one object, and not about the token or the session. */
    private static final Map<Fault, String> REASONS = Map.of(
            Fault.ATTRIBUTE_VALUE_INVALID, "it is invalid, or its size is not supported",
            Fault.KEY_SIZE_RANGE, "its size is not supported",
            Fault.CURVE_NOT_SUPPORTED, "its curve is not supported",
            Fault.PARAMETER_SET_NOT_SUPPORTED, "its parameter set is not supported",
            Fault.MECHANISM_INVALID, "its algorithm is not available in this cluster or in the token's device",
            Fault.TEMPLATE_INCOMPLETE, "it lacks a required attribute",
            Fault.TEMPLATE_INCONSISTENT, "its attributes contradict each other",
            Fault.ATTRIBUTE_TYPE_INVALID, "it has an attribute that its class cannot have",
            Fault.ATTRIBUTE_READ_ONLY, "it has an attribute that a user cannot set",
            Fault.ACTION_PROHIBITED, "objects of its kind cannot be imported");

    /** The attributes that the object would have, including those that the token computes. */
    public Attributes check(Template template) {
        // An operator of an unattended token has a session only on demand, and only a token object can do without.
        KeyScope scope =
                template.attributes().flag(AttributeType.TOKEN) ? token.asUser() : KeyScope.of(token.session());
        return token.ask(new HsmRequest.CheckObject(scope, copy(template)));
    }

    /** Creates all objects or none, whatever their names. */
    public List<ObjectHandle> create(List<Template> templates) {
        return token.inSession(session -> new HsmRequest.CreateObjects(session, copies(templates)));
    }

    /** Creates all parts of a key or none, unless its name or ID is taken. */
    public List<ObjectHandle> createParts(String name, List<Template> parts) {
        return token.create(name, KeyCreation.DEFAULT, new HsmRequest.CreateObjects(token.asUser(), copies(parts)));
    }

    /** As {@link #createParts}, but returns the new key. */
    public Key createKey(String name, KeyCreation creation, List<Template> parts) {
        return token.createKey(name, creation, new HsmRequest.CreateObjects(token.asUser(), copies(parts)));
    }

    /** A request wipes its templates. */
    public List<Template> copies(List<Template> templates) {
        return templates.stream().map(this::copy).toList();
    }

    private Template copy(Template template) {
        return template.copy(template.attributes(), token.secretMemory());
    }

    /** Why the token has refused an object, as a clause; empty if the object is not the cause. */
    public static Optional<String> reason(Refusal refusal) {
        return refusal.is(ModeRefusal.NOT_IN_APPROVED_MODE)
                ? Optional.of("approved mode does not allow its algorithm, size or curve")
                : refusal.fault().map(REASONS::get);
    }

    /**
     * Why a stored key cannot stand in for the import of the same value: it belongs to the other mode, or it is a secret
     * key of an application other than the caller. A secret key is recognised by its check value, which can be forged.
     *
     * @param checked the result of {@link #check} for the imported key
     */
    public Optional<String> unusable(Key.Version stored, Attributes checked) {
        return stored.application()
                .filter(_ -> stored.main().is(ObjectClass.SECRET_KEY)
                        && !stored.creator().equals(Optional.of(token.user())))
                .map(name -> "The token already has a key with this name, which the application " + Wording.quote(name)
                        + " has created. Choose another name, or rename that key.")
                .or(() -> ModeRefusal.ofKey(
                                stored.main().attributes(), checked.flag(AttributeType.VENDOR_FIPS_APPROVED))
                        .map(it ->
                                "The token already has this key. " + it.text() + " Destroy it, and import it again."));
    }

    /** @throws Refusal if the key is {@link #unusable} */
    public void requireUsable(Key.Version stored, Attributes checked) {
        unusable(stored, checked).ifPresent(reason -> {
            throw Refusal.conflict(reason);
        });
    }

    /** The attributes of a token object with this label and ID. */
    public static Attributes identity(String label, Octets id) {
        return Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, Octets.utf8(label))
                .put(AttributeType.ID, id)
                .build();
    }

    /** Programs match the objects of a key by their ID. It has to be unique, but is not secret. */
    public static Octets randomId() {
        byte[] id = new byte[ID_BYTES];
        ModuleRandom.fill(id);
        return Octets.wrap(id);
    }

    /** The attributes of the key in a SubjectPublicKeyInfo. */
    public static Attributes publicKey(Octets info) {
        try {
            return KeyTemplates.publicKey(info.toByteArray());
        } catch (Der.MalformedException e) {
            throw Refusal.malformed("The public key is malformed.");
        }
    }
}
