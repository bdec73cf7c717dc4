/** Parsing of audit records and their conversion to export formats. */
@NullMarked
package io.craton.hsm.formats.record;

import org.jspecify.annotations.NullMarked;
