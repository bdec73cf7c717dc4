/**
 * The audit log: records, the hash chain of each node, the cluster's Merkle tree, and proofs that can be verified
 * offline.
 */
@NullMarked
package io.craton.hsm.core.audit;

import org.jspecify.annotations.NullMarked;
