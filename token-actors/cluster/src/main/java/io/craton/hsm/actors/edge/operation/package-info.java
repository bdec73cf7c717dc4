/** Cryptographic operations, and the budgets that count them. */
@NullMarked
package io.craton.hsm.actors.edge.operation;

import org.jspecify.annotations.NullMarked;
