/** The creation, import and rotation of keys, and changes of their states and limits. */
@NullMarked
package io.craton.hsm.keys.lifecycle;

import org.jspecify.annotations.NullMarked;
