/** What a token remembers about the requests to which clients have given an ID, so that it carries each out once. */
@NullMarked
package io.craton.hsm.core.repeat;

import org.jspecify.annotations.NullMarked;
