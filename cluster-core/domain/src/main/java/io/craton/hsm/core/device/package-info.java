/** What the cluster records about keys that stay in a device. */
@NullMarked
package io.craton.hsm.core.device;

import org.jspecify.annotations.NullMarked;
