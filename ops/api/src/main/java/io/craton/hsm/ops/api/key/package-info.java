/** The requests and responses of the admin API for keys. {@link io.craton.hsm.ops.api.key.KeyApi} lists them. */
@NullMarked
package io.craton.hsm.ops.api.key;

import org.jspecify.annotations.NullMarked;
