package io.craton.hsm.keys.transfer;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The attributes that a key transfer includes. The target applies the same lists, because anyone can write a transfer
 * file.
 */
public final class TransferredObjects {
    private static final Set<AttributeType> OF_OBJECTS = EnumSet.of(
            AttributeType.CLASS,
            AttributeType.LABEL,
            AttributeType.ID,
            AttributeType.PRIVATE,
            AttributeType.MODIFIABLE,
            AttributeType.COPYABLE,
            AttributeType.DESTROYABLE,
            AttributeType.START_DATE,
            AttributeType.END_DATE);

    /** Neither the history of a key nor CKA_TRUSTED means anything in another token. */
    private static final Set<AttributeType> OF_KEYS = EnumSet.of(
            AttributeType.KEY_TYPE,
            AttributeType.SUBJECT,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.CHECK_VALUE,
            AttributeType.SENSITIVE,
            AttributeType.EXTRACTABLE,
            AttributeType.WRAP_WITH_TRUSTED,
            AttributeType.SIGN_RECOVER,
            AttributeType.VERIFY_RECOVER,
            AttributeType.ALLOWED_MECHANISMS,
            AttributeType.VENDOR_DERIVATION,
            AttributeType.VENDOR_HMAC_KEY_OFFSET,
            AttributeType.WRAP_TEMPLATE,
            AttributeType.UNWRAP_TEMPLATE,
            AttributeType.DERIVE_TEMPLATE,
            AttributeType.ENCAPSULATE_TEMPLATE,
            AttributeType.DECAPSULATE_TEMPLATE);

    private TransferredObjects() {}

    static Attributes of(Attributes object) {
        boolean isCertificate = object.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE));
        Attributes.Builder kept = Attributes.builder();
        object.forEach((type, value) -> {
            if (OF_OBJECTS.contains(type)
                    || (isCertificate
                            ? type == AttributeType.VALUE
                            : OF_KEYS.contains(type) || KeyPurpose.USAGES.contains(type))) {
                kept.put(type, value);
            }
        });
        return kept.build();
    }

    /** A scheduled deactivation, as after a rotation, travels as the last whole day before it. */
    public static Attributes of(Attributes key, KeyValidity validity) {
        if (validity.endMillis() == Long.MAX_VALUE) {
            return of(key);
        }
        LocalDate lastDay = LocalDate.ofInstant(Instant.ofEpochMilli(validity.endMillis()), ZoneOffset.UTC)
                .minusDays(1);
        byte[] date = DateTimeFormatter.BASIC_ISO_DATE.format(lastDay).getBytes(StandardCharsets.US_ASCII);
        return of(key).toBuilder()
                .put(AttributeType.END_DATE, Octets.wrap(date))
                .build();
    }

    /** The template that unwraps a key. */
    public static Attributes key(Attributes sent, boolean mayBeExtractable) {
        return of(sent).toBuilder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, mayBeExtractable && sent.flag(AttributeType.EXTRACTABLE))
                .build();
    }

    /** The template that creates a public key or a certificate; empty for anything else. */
    static Optional<Attributes> related(Attributes sent) {
        try {
            Attributes content = switch (sent.objectClass().orElse(ObjectClass.DATA)) {
                case PUBLIC_KEY ->
                    KeyTemplates.publicKey(sent.bytes(AttributeType.PUBLIC_KEY_INFO)
                            .orElse(Octets.EMPTY)
                            .toByteArray());
                case CERTIFICATE ->
                    KeyTemplates.certificate(
                            sent.bytes(AttributeType.VALUE).orElse(Octets.EMPTY).toByteArray());
                default -> throw new Der.MalformedException("neither a public key nor a certificate");
            };
            return Optional.of(of(sent).toBuilder()
                    .putAll(content)
                    .put(AttributeType.TOKEN, true)
                    .build());
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }

    /** Whether {@code related} is a public key or a certificate of the key. */
    static boolean belongsTo(Attributes related, Attributes key) {
        return related(related)
                .flatMap(template -> template.bytes(AttributeType.PUBLIC_KEY_INFO))
                .filter(info -> key.bytes(AttributeType.PUBLIC_KEY_INFO).equals(Optional.of(info)))
                .isPresent();
    }
}
