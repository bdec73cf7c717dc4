/** The operations of the administration API and the permissions that they require. */
@NullMarked
package io.craton.hsm.core.admin;

import org.jspecify.annotations.NullMarked;
