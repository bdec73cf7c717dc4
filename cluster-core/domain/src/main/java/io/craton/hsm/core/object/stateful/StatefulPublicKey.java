package io.craton.hsm.core.object.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A valid public key of HSS (RFC 8554, section 6.1), XMSS or XMSS^MT (RFC 8391, sections 4.1.7 and 4.2.2). */
public final class StatefulPublicKey {

    private static final byte SEQUENCE = 0x30;
    private static final byte BIT_STRING = 0x03;
    private static final int HSS_HEADER_BYTES = 3 * Integer.BYTES;

    private final KeyType type;
    private final Octets value;
    private final Attributes parameters;
    private final String name;

    private StatefulPublicKey(KeyType type, Octets value, Attributes parameters, String name) {
        this.type = type;
        this.value = value;
        this.parameters = parameters;
        this.name = name;
    }

    /** Parses CKA_VALUE of a public key. Empty if its parameters are unknown or its length does not match them. */
    public static Optional<StatefulPublicKey> parse(KeyType type, Octets value) {
        if (value.length() < HSS_HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer header = ByteBuffer.wrap(value.toByteArray());
        int first = header.getInt();
        if (type != KeyType.HSS) {
            return XmssScheme.of(type, first)
                    .filter(set -> value.length() == set.publicBytes())
                    .map(set -> new StatefulPublicKey(type, value, set.attributes(), set.name()));
        }
        return LmsLevel.of(header.getInt(), header.getInt())
                .filter(top -> first >= 1 && first <= HssScheme.MAX_LEVELS)
                .filter(top -> value.length() == Integer.BYTES + top.publicBytes())
                .map(top -> hss(value, first, top));
    }

    private static StatefulPublicKey hss(Octets value, int levels, LmsLevel top) {
        Attributes parameters = Attributes.builder()
                .put(AttributeType.HSS_LEVELS, levels)
                .put(AttributeType.HSS_LMS_TYPE, top.lmsType())
                .put(AttributeType.HSS_LMOTS_TYPE, top.lmotsType())
                .build();
        String name = new HssScheme(List.of(top)).name() + (levels == 1 ? "" : " (" + levels + " levels)");
        return new StatefulPublicKey(KeyType.HSS, value, parameters, name);
    }

    /** Parses a SubjectPublicKeyInfo. Empty if it is not that of a valid stateful key. */
    public static Optional<StatefulPublicKey> ofInfo(Octets info) {
        return Arrays.stream(KeyType.values())
                .filter(type -> type.isStateful() && info.length() > infoHeaderBytes(type))
                .flatMap(type -> {
                    int header = infoHeaderBytes(type);
                    return parse(type, Octets.copyOf(info.toByteArray(), header, info.length() - header)).stream();
                })
                .filter(key -> key.info().equals(info))
                .findFirst();
    }

    /** The public key of a stored public or private key. */
    public static Optional<StatefulPublicKey> of(Attributes key) {
        return key.bytes(AttributeType.PUBLIC_KEY_INFO).flatMap(StatefulPublicKey::ofInfo);
    }

    /** The DER-encoded object identifier of the keys and signatures of a type (RFC 9708, section 3; RFC 9802). */
    public static Octets identifier(KeyType type) {
        return Octets.ofHex(
                switch (type) {
                    case HSS -> "060b2a864886f70d0109100311";
                    case XMSS -> "06082b06010505070622";
                    case XMSSMT -> "06082b06010505070623";
                    default -> throw new IllegalArgumentException(type + " is not stateful");
                });
    }

    /** Two sequences and the bit string have two bytes of header each. The bit string begins with a zero. */
    private static int infoHeaderBytes(KeyType type) {
        return 7 + identifier(type).length();
    }

    public KeyType type() {
        return type;
    }

    public Octets value() {
        return value;
    }

    /** The name of the parameters, as far as the public key determines them. */
    public String name() {
        return name;
    }

    /** The SubjectPublicKeyInfo. It is shorter than 128 bytes, so all lengths have the short form. */
    public Octets info() {
        Octets identifier = identifier(type);
        ByteBuffer info = ByteBuffer.allocate(infoHeaderBytes(type) + value.length());
        info.put(SEQUENCE).put((byte) (info.capacity() - 2));
        info.put(SEQUENCE).put((byte) identifier.length()).put(identifier.toByteArray());
        info.put(BIT_STRING).put((byte) (1 + value.length())).put((byte) 0).put(value.toByteArray());
        return Octets.wrap(info.array());
    }

    /**
     * Whether a signature has the right length. In HSS, this depends on the public keys of the lower levels, which are
     * part of the signature. If one of them is invalid, the verification is left to refuse it.
     */
    public boolean fitsLength(byte[] signature) {
        ByteBuffer header = ByteBuffer.wrap(value.toByteArray());
        int first = header.getInt();
        if (type != KeyType.HSS) {
            return signature.length == XmssScheme.of(type, first).orElseThrow().signatureBytes();
        }
        int length = Integer.BYTES
                + LmsLevel.of(header.getInt(), header.getInt()).orElseThrow().signatureBytes();
        for (int level = 1; level < first; level++) {
            if (signature.length < length + 2 * Integer.BYTES) {
                return false;
            }
            ByteBuffer key = ByteBuffer.wrap(signature, length, 2 * Integer.BYTES);
            Optional<LmsLevel> next = LmsLevel.of(key.getInt(), key.getInt());
            if (next.isEmpty()) {
                return true;
            }
            length += next.get().publicBytes() + next.get().signatureBytes();
        }
        return signature.length == length;
    }

    /** The attributes with which C_CreateObject creates this key. */
    public Attributes template() {
        return (type == KeyType.HSS ? Attributes.builder() : parameters.toBuilder())
                .put(ObjectClass.PUBLIC_KEY)
                .put(type)
                .put(AttributeType.VALUE, value)
                .build();
    }

    /** The attributes of the public key object that follow from its value. */
    public Attributes facts() {
        return parameters.toBuilder()
                .put(AttributeType.VALUE, value)
                .put(AttributeType.PUBLIC_KEY_INFO, info())
                .build();
    }
}
