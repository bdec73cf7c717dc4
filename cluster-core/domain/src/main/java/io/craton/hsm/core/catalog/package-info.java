/** The tables in which a token stores its objects, and the indexes that find them (ADR 33). */
@NullMarked
package io.craton.hsm.core.catalog;

import org.jspecify.annotations.NullMarked;
