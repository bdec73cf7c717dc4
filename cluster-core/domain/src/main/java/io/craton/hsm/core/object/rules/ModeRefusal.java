package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Optional;

/** Why a node refuses a call because it is, or is not, in approved mode. */
public enum ModeRefusal implements Reason {
    NOT_IN_APPROVED_MODE(
            "In approved mode, the cluster does not offer this algorithm, or not with this key size, curve or these parameters. See docs/operate/approved-mode.md."),
    PREHASHED_IN_APPROVED_MODE(
            "In approved mode, sign the message instead of its digest. An operator can allow digests of SHA-2 and SHA-3 by adding the exemption prehashed-signing with 'craton-admin token policy'."),
    NO_KDF_IN_APPROVED_MODE(
            "In approved mode, ECDH needs a key derivation function to make a key. Choose a hash for it."),
    KEY_NOT_OF_APPROVED_MODE("The key was created in standard mode, so approved mode does not use it."),
    KEY_ONLY_FOR_APPROVED_MODE("The key was created in approved mode, so standard mode does not use it."),
    KEY_WRAP_ONLY("An AES key of approved mode wraps only with AES-KW and AES-KWP.");

    private final String text;

    ModeRefusal(String text) {
        this.text = text;
    }

    /** The modes share no secret or private key (ISO/IEC 19790, section 7.2.4). Other objects are not restricted. */
    public static Optional<ModeRefusal> ofKey(Attributes key, boolean isInApprovedMode) {
        return key.flag(AttributeType.VENDOR_FIPS_APPROVED) == isInApprovedMode
                        || key.objectClass()
                                .filter(ObjectClass::holdsKeyMaterial)
                                .isEmpty()
                ? Optional.empty()
                : Optional.of(isInApprovedMode ? KEY_NOT_OF_APPROVED_MODE : KEY_ONLY_FOR_APPROVED_MODE);
    }

    /** Whole sentences for the caller. */
    public String text() {
        return text;
    }
}
