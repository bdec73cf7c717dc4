/** What all KMIP operations share: the call, and the attributes in their two encodings. */
@NullMarked
package io.craton.hsm.kmip;

import org.jspecify.annotations.NullMarked;
