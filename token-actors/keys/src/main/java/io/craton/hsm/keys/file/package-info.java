/**
 * Reads and writes files with keys and certificates: PEM, PKCS#7, PKCS#8, PKCS#12, Java keystores and the keys of
 * OpenSSH. Their password-based encryption uses the JDK's providers and is not a service of the module.
 */
@NullMarked
package io.craton.hsm.keys.file;

import org.jspecify.annotations.NullMarked;
