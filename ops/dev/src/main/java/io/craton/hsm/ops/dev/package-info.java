/** Development mode: {@code craton-hsm dev} runs one real node with a token and well-known credentials. */
@NullMarked
package io.craton.hsm.ops.dev;

import org.jspecify.annotations.NullMarked;
