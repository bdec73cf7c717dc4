/** Compatibility between nodes of different builds: the cluster's feature level, and the features of each level. */
@NullMarked
package io.craton.hsm.core.feature;

import org.jspecify.annotations.NullMarked;
