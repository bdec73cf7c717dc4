/** The program craton-kubernetes, which serves Kubernetes on a Unix socket and calls the native API (ADR 46). */
@NullMarked
package io.craton.hsm.kubernetes;

import org.jspecify.annotations.NullMarked;
