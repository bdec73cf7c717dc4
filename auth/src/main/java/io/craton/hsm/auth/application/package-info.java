/** Admits applications, and limits the resources that each may use. */
@NullMarked
package io.craton.hsm.auth.application;

import org.jspecify.annotations.NullMarked;
