/** The sessions that a node keeps open for applications that send no PIN. */
@NullMarked
package io.craton.hsm.keys.session;

import org.jspecify.annotations.NullMarked;
