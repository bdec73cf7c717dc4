/**
 * The port between the module and provider adapters. It is the only package shared across an isolating class loader.
 */
@NullMarked
package io.craton.hsm.crypto.backend;

import org.jspecify.annotations.NullMarked;
