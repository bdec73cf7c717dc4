package io.craton.hsm.actors.view;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.RotationLedger;
import io.craton.hsm.core.usage.KeyTotals;
import java.util.Optional;

/**
 * A key in the inventory or in a list of versions. It is described without a session.
 *
 * @param attributes the label and all short values; none for a private object while nobody is logged in
 * @param state without the attributes, it does not reflect the dates of the key
 * @param endMillis its end date or the end of its overlap, if that is still to come
 * @param totals with the uses of its public key
 */
public record KeySummary(
        ObjectHandle key,
        Attributes attributes,
        KeyState state,
        Optional<Long> endMillis,
        KeyTotals totals,
        Optional<KeyVersion> version,
        boolean hasPublicKey,
        boolean hasCertificate) {

    /** The summaries in one message between nodes. */
    public static final int MAX_PAGE = RotationLedger.MAX_VERSIONS;

    public boolean isLocked() {
        return attributes.size() == 0;
    }

    /** The number of its version; 1 if it was never rotated. */
    public int number() {
        return version.map(KeyVersion::number)
                .orElseGet(() -> attributes
                        .number(AttributeType.VENDOR_KEY_VERSION)
                        .orElse(1L)
                        .intValue());
    }

    public KeyVersion.Stage stage() {
        return version.map(KeyVersion::stage).orElse(KeyVersion.Stage.CURRENT);
    }
}
