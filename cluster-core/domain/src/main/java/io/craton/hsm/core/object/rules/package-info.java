/**
 * The rules of PKCS#11 3.2 for templates, attributes and key usage, as pure functions. The entry point is {@link
 * io.craton.hsm.core.object.rules.ObjectRules}.
 */
@NullMarked
package io.craton.hsm.core.object.rules;

import org.jspecify.annotations.NullMarked;
