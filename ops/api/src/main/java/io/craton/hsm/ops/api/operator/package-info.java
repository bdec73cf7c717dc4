/** The requests and responses of the operations on operators and approval rules. */
@NullMarked
package io.craton.hsm.ops.api.operator;

import org.jspecify.annotations.NullMarked;
