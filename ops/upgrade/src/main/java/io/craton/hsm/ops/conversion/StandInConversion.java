package io.craton.hsm.ops.conversion;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.aws.PendingImport;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.token.TokenEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts the empty data objects that stood for aliases, pending imports, secrets without a value and settings in
 * version 1.0.0. It serves one step of a {@link KeyConversion}. Not thread-safe.
 */
final class StandInConversion {
    /** The values of CKA_VENDOR_PLACEHOLDER. */
    private static final int ALIAS = 1;

    private static final int IMPORT = 2;
    private static final int UNWRITTEN_SECRET = 3;
    private static final int DESTROYED_SECRET = 4;

    private static final String IMPORT_SUFFIX = ".import";

    private final TokenKeys keys;
    private final List<TokenEvent> events = new ArrayList<>();
    private KeySettings settings;

    StandInConversion(TokenKeys keys) {
        this.keys = keys;
        this.settings = keys.state().lifecycles().settings();
    }

    /** What must be recorded for the objects so far. */
    List<TokenEvent> events() {
        return events;
    }

    /** Returns the attributes that the object has from now on. Empty if it goes. */
    Optional<Attributes> convert(ObjectHandle handle, Attributes object) {
        if (!object.objectClass().equals(Optional.of(ObjectClass.DATA))) {
            return Optional.of(object);
        }
        boolean isSetting = takeSetting(handle, object);
        // A PKCS#11 program can have stored something of its own.
        if (!object.bytes(AttributeType.VALUE).orElse(Octets.EMPTY).isEmpty()) {
            return Optional.of(object);
        }
        if (isSetting) {
            return destroyed(handle);
        }
        Attributes plain = object.toBuilder()
                .remove(AttributeType.VENDOR_PLACEHOLDER)
                .remove(AttributeType.VENDOR_SUBJECT)
                .build();
        String subject = object.text(AttributeType.VENDOR_SUBJECT);
        return switch (object.number(AttributeType.VENDOR_PLACEHOLDER)
                .orElse(0L)
                .intValue()) {
            case ALIAS ->
                Optional.of(plain.toBuilder()
                        .putText(AttributeType.VENDOR_ALIAS_OF, subject)
                        .build());
            case IMPORT -> pendingImport(handle, plain, subject);
            case UNWRITTEN_SECRET -> withoutValue(handle, plain, Key.Content.AWAITED);
            case DESTROYED_SECRET -> withoutValue(handle, plain, Key.Content.REMOVED);
            default -> Optional.of(object);
        };
    }

    private boolean takeSetting(ObjectHandle handle, Attributes object) {
        String label = object.text(AttributeType.LABEL);
        long kind = object.number(AttributeType.VENDOR_PLACEHOLDER).orElse(0L);
        if (!Owner.isShared(object) || kind == ALIAS || kind == IMPORT) {
            return false;
        }
        if (label.equals(KeySettings.Name.UPSERT.text())) {
            settings = settings.after(new KeySettings.OfUpsert(true));
        } else if (label.equals(KeySettings.Name.SECRET_DEFAULTS.text()) && kind == UNWRITTEN_SECRET) {
            settings = settings.with(
                    keys.state().lifecycles().states().of(handle).constraints().ofKey());
        } else {
            return false;
        }
        events.add(new TokenEvent.SettingsChanged(settings));
        return true;
    }

    /** @param subject the type and the purpose of the key, such as {@code aes-256 encrypt} */
    private Optional<Attributes> pendingImport(ObjectHandle handle, Attributes plain, String subject) {
        if (hasItsKey(handle, plain)) {
            return destroyed(handle);
        }
        String[] words = subject.split(" ", -1);
        String label = plain.text(AttributeType.LABEL);
        if (words.length == 2 && label.endsWith(IMPORT_SUFFIX)) {
            try {
                Attributes key =
                        PendingImport.attributes(KeySpec.named(words[0]), KeyPurpose.parse(words[1])).toBuilder()
                                .putText(
                                        AttributeType.LABEL,
                                        label.substring(0, label.length() - IMPORT_SUFFIX.length()))
                                .build();
                return withoutValue(handle, PendingImport.announced(plain, key), Key.Content.AWAITED);
            } catch (Refusal _) {
                // A PKCS#11 program has damaged it, so it stood for nothing.
            }
        }
        return Optional.of(plain);
    }

    /** An import or a deletion of material that was interrupted has left both the key and its stand-in. */
    private boolean hasItsKey(ObjectHandle handle, Attributes standIn) {
        return keys.withUid(StableIdentity.uidOf(standIn))
                .anyMatch(it -> it.isKey() && !it.handle().equals(handle));
    }

    private Optional<Attributes> withoutValue(ObjectHandle handle, Attributes converted, Key.Content content) {
        VersionRecord version =
                keys.state().lifecycles().versions().of(handle).orElseGet(() -> VersionRecord.first(handle, 1));
        events.add(new TokenEvent.KeyRotated(List.of(), List.of(version.with(content)), Optional.empty()));
        return Optional.of(converted);
    }

    private Optional<Attributes> destroyed(ObjectHandle handle) {
        events.add(new TokenEvent.PartsDestroyed(List.of(handle)));
        return Optional.empty();
    }
}
