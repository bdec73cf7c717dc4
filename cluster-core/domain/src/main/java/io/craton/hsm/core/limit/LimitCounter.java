package io.craton.hsm.core.limit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts the operations of one type with one key. The true number is at least {@code total}, and at most that plus the
 * open blocks, unless the block of a failed node was counted in full. Immutable.
 *
 * @param total never decreases, and stops at {@link Limit#MAX}
 * @param day the day of {@code today}, counted from the epoch in UTC; only an operator can move it back
 * @param isBlocked whether the true numbers are unknown because the token was restored
 * @param blocks the latest block of each holder, oldest first
 */
public record LimitCounter(long total, int day, long today, boolean isBlocked, List<UseBlock> blocks) {
    public static final LimitCounter ZERO = new LimitCounter(0, 0, 0, false, List.of());

    /** The most that a failed node can cost. */
    public static final long MAX_BLOCK = 1_024;

    /** The same for a limit in bytes, unless one operation needs more. */
    public static final long MAX_BLOCK_BYTES = 1 << 20;

    /** More than a cluster has nodes. Beyond it, the oldest holder is forgotten. */
    public static final int MAX_HOLDERS = 16;

    /** A block is at most this fraction (1/n) of what is left, but enough for one operation. */
    private static final int REMAINDER_DIVISOR = 16;

    public LimitCounter {
        blocks = List.copyOf(blocks);
    }

    /** The counter as of a day. An earlier day changes nothing. */
    LimitCounter on(int now) {
        return now > day ? new LimitCounter(total, now, 0, isBlocked, blocks) : this;
    }

    long reserved(boolean onlyToday) {
        return blocks.stream()
                .filter(block -> !onlyToday || block.day() == day)
                .mapToLong(UseBlock::size)
                .sum();
    }

    /** The uses that are neither counted nor reserved. */
    long left(List<Limit> limits) {
        long left = limits.stream()
                .mapToLong(limit -> limit.max() - (limit.isDaily() ? today : total) - reserved(limit.isDaily()))
                .min()
                .orElse(Limit.MAX);
        return isBlocked ? 0 : Math.max(0, left);
    }

    public Optional<UseBlock> blockOf(String holder) {
        return blocks.stream().filter(block -> block.holder().equals(holder)).findFirst();
    }

    /**
     * Counts what the holder has used and reserves its next block. A repeated or late request changes nothing, so
     * unused parts of a block are never released twice.
     */
    LimitCounter after(BlockRequest request, List<Limit> limits) {
        Optional<UseBlock> held = blockOf(request.holder());
        if (held.isPresent() && held.get().sequence() >= request.sequence()) {
            return this;
        }
        LimitCounter settled = this;
        for (UseBlock block : blocks) {
            if (block.holder().equals(request.holder())) {
                settled = settled.closed(block, request.used());
            } else if (block.node().equals(UseBlock.nodeOf(request.holder()))) {
                // The node was restarted, so nobody knows how much of this block was used.
                settled = settled.closed(block, block.size());
            }
        }
        long left = settled.left(limits);
        long most = request.operation() == LimitedOperation.PROTECT_BYTES ? MAX_BLOCK_BYTES : MAX_BLOCK;
        long share = Math.max(request.least(), Math.min(left / REMAINDER_DIVISOR, most));
        long size = left < request.least() ? 0 : Math.min(request.wanted(), share);
        return size == 0 && settled.equals(this)
                ? this
                : settled.with(new UseBlock(request.holder(), request.sequence(), size, day));
    }

    /** Counts uses that no block has reserved. */
    LimitCounter plus(long units) {
        return new LimitCounter(
                Math.min(total + units, Limit.MAX), day, Math.min(today + units, Limit.MAX), isBlocked, blocks);
    }

    private LimitCounter closed(UseBlock block, long reported) {
        long used = Math.min(reported, block.size());
        return new LimitCounter(
                Math.min(total + used, Limit.MAX),
                day,
                block.day() == day ? Math.min(today + used, Limit.MAX) : today,
                isBlocked,
                blocks.stream().map(it -> it.equals(block) ? it.emptied() : it).toList());
    }

    private LimitCounter with(UseBlock next) {
        LimitCounter others = without(next.holder());
        if (others.blocks.size() >= MAX_HOLDERS) {
            UseBlock oldest = others.blocks.stream()
                    .filter(block -> block.size() == 0)
                    .findFirst()
                    .orElse(others.blocks.getFirst());
            others = others.closed(oldest, oldest.size()).without(oldest.holder());
        }
        return others.withBlocks(
                Stream.concat(others.blocks.stream(), Stream.of(next)).toList());
    }

    private LimitCounter without(String holder) {
        return withBlocks(
                blocks.stream().filter(block -> !block.holder().equals(holder)).toList());
    }

    private LimitCounter withBlocks(List<UseBlock> changed) {
        return new LimitCounter(total, day, today, isBlocked, changed);
    }

    LimitCounter blocked(boolean blocked) {
        return new LimitCounter(total, day, today, blocked, blocks);
    }

    /** The holders of the open blocks are gone, so these count in full. */
    LimitCounter withBlocksUsedUp() {
        LimitCounter counted = this;
        for (UseBlock block : blocks) {
            counted = counted.closed(block, block.size());
        }
        return counted.withBlocks(List.of());
    }
}
