/**
 * The rules by which a token's leader changes and shows keys. {@link io.craton.hsm.core.key.rules.KeyMachine} is the
 * entry, and docs/internals/key-model.md the guide.
 */
@NullMarked
package io.craton.hsm.core.key.rules;

import org.jspecify.annotations.NullMarked;
