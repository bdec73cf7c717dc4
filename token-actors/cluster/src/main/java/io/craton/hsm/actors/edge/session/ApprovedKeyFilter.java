package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;

/**
 * Decides which keys this node may use in its mode. Approved mode uses no secret or private key that another mode could
 * have used before (ISO/IEC 19790, section 7.2.4), only those created or imported in approved mode, which have
 * CKA_VENDOR_FIPS_APPROVED set. Public keys are not restricted. Standard mode uses every key.
 *
 * @param approvedMode whether this node is in approved mode, which never changes while it runs
 */
public record ApprovedKeyFilter(boolean approvedMode) {
    boolean has(Attributes key) {
        return !approvedMode
                || key.flag(AttributeType.VENDOR_FIPS_APPROVED)
                || key.objectClass().filter(ObjectClass::holdsKeyMaterial).isEmpty();
    }
}
