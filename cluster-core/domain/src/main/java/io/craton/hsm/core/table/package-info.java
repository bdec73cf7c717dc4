/** Sorted maps that are too large for the heap: recent changes in memory, over records in the replica's database. */
@NullMarked
package io.craton.hsm.core.table;

import org.jspecify.annotations.NullMarked;
