/** The replicated registry of applications. See docs/operate/applications.md. */
@NullMarked
package io.craton.hsm.core.application;

import org.jspecify.annotations.NullMarked;
