/** The routes for operators, roles and approvals. */
@NullMarked
package io.craton.hsm.ops.route.operator;

import org.jspecify.annotations.NullMarked;
