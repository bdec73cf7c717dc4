package io.craton.hsm.core.session;

import java.util.List;

/**
 * The answer to a client that has presented its {@linkplain Receipt receipts}.
 *
 * @param committed the receipts that it may drop, for each session that it named
 * @param restored the number of receipts whose changes the journal lacked
 */
public record PresentedReceipts(List<CommittedVersion> committed, int restored) {}
