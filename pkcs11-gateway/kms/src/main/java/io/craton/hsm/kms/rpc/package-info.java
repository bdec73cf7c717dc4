/** The native API over gRPC and REST. A method is one rpc in {@code kms.proto} and one handler. */
@NullMarked
package io.craton.hsm.kms.rpc;

import org.jspecify.annotations.NullMarked;
