/** Reads, searches and verifies the files of audit logs. */
@NullMarked
package io.craton.hsm.formats.log;

import org.jspecify.annotations.NullMarked;
