/** The audit log. */
@NullMarked
package io.craton.hsm.ops.api.audit;

import org.jspecify.annotations.NullMarked;
