/** What all pages of the console share: requests, forms, frames and listings. */
@NullMarked
package io.craton.hsm.ops.console.page;

import org.jspecify.annotations.NullMarked;
