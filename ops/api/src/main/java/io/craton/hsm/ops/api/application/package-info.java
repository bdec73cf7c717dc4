/** The registered applications, and the steps that onboard one. */
@NullMarked
package io.craton.hsm.ops.api.application;

import org.jspecify.annotations.NullMarked;
