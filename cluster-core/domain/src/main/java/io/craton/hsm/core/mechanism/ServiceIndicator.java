package io.craton.hsm.core.mechanism;

/** Whether a successful operation was an approved service and, if not, why (FIPS 140-3 IG 2.4.C). */
public enum ServiceIndicator {
    APPROVED,
    /** The node is not in approved mode, or approved mode does not serve the operation. */
    NOT_IN_APPROVED_MODE,
    /** The approval of the algorithm has ended ({@link Transition}). */
    ENDED,
    /** The caller supplied the IV of an encryption or a GMAC (IG C.H). */
    EXTERNAL_IV,
    /** The parameters select only a part of an approved scheme, or too short a MAC. */
    PARAMETERS,
    /** The validated module does not perform the whole operation as an approved service. */
    OUTSIDE_MODULE;

    /** The CKA_VALIDATION_FLAG of the CKO_VALIDATION object that stands for approved mode (PKCS#11 3.2, section 4.15). */
    public static final long VALIDATION_FLAG = 1;

    public boolean isApproved() {
        return this == APPROVED;
    }
}
