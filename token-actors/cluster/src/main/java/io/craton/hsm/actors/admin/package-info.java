/** Cluster administration from any node: node status and operator actions. */
@NullMarked
package io.craton.hsm.actors.admin;

import org.jspecify.annotations.NullMarked;
