/** Questions that one node answers from the audit logs of all nodes. */
@NullMarked
package io.craton.hsm.formats.query;

import org.jspecify.annotations.NullMarked;
