package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.usage.KeyTotals;
import java.util.List;
import java.util.Optional;

/**
 * What the token had recorded about an object when it was deleted.
 *
 * @param deletion its {@link Deletion#id}
 * @param parts its own record, or those of its public keys and certificates
 * @param limitsEpoch see {@link io.craton.hsm.core.limit.LimitLedger#epoch}
 * @param original present for a copy
 */
public record DeletedObject(
        ObjectHandle deletion,
        List<PartRecord> parts,
        Optional<VersionRecord> version,
        StateRecord state,
        Optional<LimitedKey> limits,
        long limitsEpoch,
        KeyTotals totals,
        Optional<ObjectHandle> original,
        boolean wasCopied) {}
