/** The certificates of keys: requests, self-signed certificates, renewal and chains. */
@NullMarked
package io.craton.hsm.keys.certificate;

import org.jspecify.annotations.NullMarked;
