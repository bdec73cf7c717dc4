/** What a token's leader reports to operators. */
@NullMarked
package io.craton.hsm.actors.view;

import org.jspecify.annotations.NullMarked;
