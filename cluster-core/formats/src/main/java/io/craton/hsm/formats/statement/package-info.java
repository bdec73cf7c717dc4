/** Statements that the cluster signs, its attestation key, and the file in which a key is transferred. */
@NullMarked
package io.craton.hsm.formats.statement;

import org.jspecify.annotations.NullMarked;
