/** What an application may do: grants on slots and keys, and rate limits. See docs/concepts/access.md. */
@NullMarked
package io.craton.hsm.core.access;

import org.jspecify.annotations.NullMarked;
