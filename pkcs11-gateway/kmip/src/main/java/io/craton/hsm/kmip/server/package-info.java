/** The KMIP server: messages, batches and the table of operations. */
@NullMarked
package io.craton.hsm.kmip.server;

import org.jspecify.annotations.NullMarked;
