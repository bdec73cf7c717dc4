package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenBuilder;
import io.craton.hsm.core.token.TokenState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Reads objects whose attributes are encoded but not sealed. Private ones still need the token's data key. */
public record PlainObjects(TokenState state) implements ObjectReader {
    /** An object with these attributes. A private or secret key gets some material. */
    public static NewObject of(long uid, Attributes attributes) {
        return new NewObject(
                Octets.wrap(ByteBuffer.allocate(16).putLong(uid).array()),
                attributes.flag(AttributeType.PRIVATE),
                Octets.wrap(AttributesCodec.encode(attributes)),
                TokenBuilder.newObject(false)
                        .material()
                        .filter(_ -> attributes
                                .objectClass()
                                .filter(ObjectClass::holdsKeyMaterial)
                                .isPresent()));
    }

    @Override
    public ObjectReader in(TokenState other) {
        return new PlainObjects(other);
    }

    @Override
    public Optional<Attributes> read(StoredObject object) {
        return object.isPrivate() && !state.hasDataKey()
                ? Optional.empty()
                : Optional.of(AttributesCodec.decode(object.attributes().toByteArray()));
    }

    @Override
    public Stream<ObjectHandle> candidates(List<Long> terms, ObjectHandle after) {
        return state.catalog().having(terms, after);
    }

    /** The value of a secret key stands for its fingerprint. */
    @Override
    public Optional<Octets> fingerprint(StoredObject object) {
        return read(object)
                .filter(it -> it.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY)))
                .flatMap(it -> it.bytes(AttributeType.VALUE));
    }

    @Override
    public StoredObject indexed(StoredObject object) {
        return read(object)
                .map(it -> object.withTerms(SearchDigests.of(it, LongUnaryOperator.identity())))
                .orElse(object);
    }

    @Override
    public StoredObject withAttributes(StoredObject object, Attributes attributes) {
        return indexed(new StoredObject(
                object.handle(),
                object.uid(),
                object.isPrivate(),
                Octets.wrap(AttributesCodec.encode(attributes)),
                object.material()));
    }
}
