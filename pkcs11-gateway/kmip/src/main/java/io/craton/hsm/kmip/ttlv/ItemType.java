package io.craton.hsm.kmip.ttlv;

/** The types of items (KMIP 2.1, section 10.1.2). */
public enum ItemType {
    STRUCTURE(1, 0),
    INTEGER(2, 4),
    LONG_INTEGER(3, 8),
    BIG_INTEGER(4, 0),
    ENUMERATION(5, 4),
    BOOLEAN(6, 8),
    TEXT_STRING(7, 0),
    BYTE_STRING(8, 0),
    DATE_TIME(9, 8),
    INTERVAL(10, 4),
    DATE_TIME_EXTENDED(11, 8);

    final int code;

    /** 0 if values differ in length. */
    final int fixedBytes;

    ItemType(int code, int fixedBytes) {
        this.code = code;
        this.fixedBytes = fixedBytes;
    }
}
