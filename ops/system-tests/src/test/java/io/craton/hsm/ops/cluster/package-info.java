/** What the tests with real nodes share, beginning with {@link TestCluster}. The tests are in a subpackage for each subject. */
@NullMarked
package io.craton.hsm.ops.cluster;

import org.jspecify.annotations.NullMarked;
