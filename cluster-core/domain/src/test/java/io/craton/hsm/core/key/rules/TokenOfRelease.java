package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenBuilder;
import io.craton.hsm.core.token.TokenEvent;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A token with private signing keys that are stored as version 1.0.0 stored them. */
public final class TokenOfRelease {
    private final TokenBuilder token = TokenBuilder.ready().withSession(true).loggedIn(Role.USER);

    public TokenOfRelease() {
        evolve(new TokenEvent.Converted(ConversionProgress.NOT_BEGUN, List.of()));
    }

    public void evolve(TokenEvent event) {
        token.evolve(TokenEventCodec.decode(TokenEventCodec.encode(event)));
    }

    public TokenKeys keys() {
        return new TokenKeys(token.restarted(), new PlainObjects(token.state()));
    }

    /** Stores a key. A copy has ancestors, the oldest first. */
    public ObjectHandle store(String name, ObjectHandle... ancestors) {
        Attributes.Builder key = KeyDriver.privateKey(name, name).toBuilder();
        ByteBuffer listed = ByteBuffer.allocate(ancestors.length * Long.BYTES);
        for (ObjectHandle ancestor : ancestors) {
            evolve(new TokenEvent.Duplicated(ancestor, false));
            listed.putLong(ancestor.value());
            key.put(AttributeType.VENDOR_COPY_OF, Octets.copyOf(listed.array()));
        }
        return store(key.build());
    }

    public ObjectHandle store(Attributes object) {
        TokenKeys keys = keys();
        List<StoredObject> stored =
                keys.numbered(List.of(PlainObjects.of(keys.state().objectCounter() + 1, object)));
        evolve(new TokenEvent.ObjectsCreated(Optional.empty(), stored, TokenBuilder.BY));
        return stored.getFirst().handle();
    }

    public void destroy(ObjectHandle key) {
        evolve(new TokenEvent.ObjectDestroyed(token.next(TokenBuilder.APP), key));
    }

    public KeyState stateOf(ObjectHandle key) {
        return keys().stateOf(key, TokenBuilder.BY.atMillis());
    }
}
