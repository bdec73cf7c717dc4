package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code MaskGenerator} that this server uses. */
public enum MaskGenerator implements Enumerated {
    MGF1
}
