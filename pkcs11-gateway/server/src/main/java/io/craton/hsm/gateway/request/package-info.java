/** Request handling: converts wire messages to HSM requests, executes them and converts the results back. */
@NullMarked
package io.craton.hsm.gateway.request;

import org.jspecify.annotations.NullMarked;
