/**
 * The operations of the administration API and the permissions that they require. They are in this module because
 * {@code auth}, the audit log, the nodes and the command line all need them.
 */
@NullMarked
package io.craton.hsm.core.admin;

import org.jspecify.annotations.NullMarked;
