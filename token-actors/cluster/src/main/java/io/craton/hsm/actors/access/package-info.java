/** Checks each request of an application against its slots and rate limits, and counts its calls. */
@NullMarked
package io.craton.hsm.actors.access;

import org.jspecify.annotations.NullMarked;
