/** Configuration as code: compares a file with the cluster, and makes the changes as ordinary operations. */
@NullMarked
package io.craton.hsm.ops.cli.apply;

import org.jspecify.annotations.NullMarked;
