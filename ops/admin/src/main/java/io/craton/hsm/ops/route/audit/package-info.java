/** The routes for the audit log. */
@NullMarked
package io.craton.hsm.ops.route.audit;

import org.jspecify.annotations.NullMarked;
