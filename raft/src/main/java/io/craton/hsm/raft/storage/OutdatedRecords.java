package io.craton.hsm.raft.storage;

/**
 * The outdated records of one persistence id.
 *
 * @param count number of outdated events, snapshots and records of tables
 * @param hiddenUpTo sequence number of an up-to-date snapshot that supersedes all of them, so that {@code
 *     JournalRouter.dropHidden} can delete them; 0 if the actor must first write such a snapshot
 */
public record OutdatedRecords(long count, long hiddenUpTo) {}
