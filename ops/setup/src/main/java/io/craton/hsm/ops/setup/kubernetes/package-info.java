/** The commands that run in the pods of the Helm chart ({@code docs/adr/0068}). */
@NullMarked
package io.craton.hsm.ops.setup.kubernetes;

import org.jspecify.annotations.NullMarked;
