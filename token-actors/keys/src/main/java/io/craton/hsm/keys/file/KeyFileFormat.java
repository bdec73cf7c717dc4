package io.craton.hsm.keys.file;

/** The formats that {@link KeyFileWriter} writes. */
public enum KeyFileFormat {
    /** An encrypted private key in PKCS#8, followed by the certificates. */
    PEM,
    /** An encrypted private key in DER, without certificates. */
    PKCS8,
    /** Also the default format of Java keystores. Only this one can contain a secret key. */
    PKCS12,
    /** For old Java programs. Its encryption is weak. */
    JKS
}
