package io.craton.hsm.keys;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.util.stream.Stream;

/** Changes the {@linkplain KeyProperty#descriptions descriptions} of keys. Not thread-safe. */
public final class KeyPropertyChanges {
    private final TokenAccess token;

    KeyPropertyChanges(TokenAccess token) {
        this.token = token;
    }

    /**
     * Replaces a description of the whole key, whichever version is selected. It is safe to repeat.
     *
     * @param text empty to remove it
     * @throws Refusal if the text is malformed, the key is not modifiable, or it was rotated meanwhile
     */
    public void set(Key key, KeyProperty property, String text) {
        if (!key.main().isKey() && !Placeholder.isAny(key.current())) {
            throw Refusal.conflict("Only keys have " + property.field() + ". This is a certificate or other data.");
        }
        if (key.current().holds().contains(KeyHold.OPERATOR)) {
            throw TokenAccess.refusal(KeyRefusal.DISABLED_BY_OPERATOR);
        }
        // A staged version has already inherited the old text. It goes first, so that a half-made change is not shown.
        holders(key).forEach(it -> set(it, property, text));
        Key after = token.ask(new KeyRequest.Find(token.scope(), new KeySelector.WithHandle(key.selected())));
        if (!holders(after).allMatch(holders(key).toList()::contains)) {
            throw Refusal.conflict("The key has just been rotated. Try again.");
        }
    }

    /** The token checks this again. This check only keeps a request with several changes from being done in part. */
    public void requireChangeable(Key.Version version) {
        Attributes object = version.main().attributes();
        if (!token.permits(Right.CREATE, object) || !token.permits(Right.DESTROY, object)) {
            throw TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, "change this key or secret", "create,destroy");
        }
        if (!object.flag(AttributeType.MODIFIABLE)) {
            throw Refusal.conflict("The key or secret is not modifiable (CKA_MODIFIABLE).");
        }
    }

    /** Replaces a description of one version of a key or secret. */
    public void set(ObjectHandle version, KeyProperty property, String text) {
        Attributes change = Attributes.builder()
                .put(property.attribute(), property.encode(text))
                .build();
        token.inSession(session -> new HsmRequest.SetAttributes(session, version, Template.of(change)));
    }

    private static Stream<ObjectHandle> holders(Key key) {
        return Stream.concat(key.inStage(Key.Stage.STAGED).stream(), Stream.of(key.current()))
                .map(Key.Version::handle)
                .distinct();
    }
}
