/** The operations of KMIP on objects and their attributes. */
@NullMarked
package io.craton.hsm.kmip.management;

import org.jspecify.annotations.NullMarked;
