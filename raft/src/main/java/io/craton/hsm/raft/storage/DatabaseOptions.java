package io.craton.hsm.raft.storage;

import java.util.Arrays;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.TablePropertiesCollectorFactory;

/** The RocksDB settings of a replica. Its memory outside the heap does not depend on the amount of data. */
final class DatabaseOptions {
    static {
        RocksDB.loadLibrary();
    }

    /** Size of the write buffer of each group. It also bounds what the database (not the log) loses in a crash. */
    private static final long WRITE_BUFFER_BYTES = 16L << 20;

    /** Blocks, indexes and filters of all groups of the process. The operating system caches the files too. */
    private static final Cache CACHE = new LRUCache(64L << 20, 2, false, 0.5);

    /** Each new record is looked up first. With 10 bits per key, one in a hundred of these reads a block. */
    private static final BloomFilter FILTER = new BloomFilter(10);

    /**
     * The filters also know this many first bytes of each key, so that a scan within one prefix skips the files that
     * lack it. For a token, they end in the digest of a search term, and most scans ask whether a new name is free.
     */
    private static final int PREFIX_BYTES = 24;

    /** A scan steps over deleted keys. A file with 16 384 of them close together is compacted without more writes. */
    private static final TablePropertiesCollectorFactory MANY_DELETIONS =
            TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(32_768, 16_384, 0);

    private DatabaseOptions() {}

    /** Whether all keys from one to the other have the same prefix. Any other scan must ask for the total order. */
    static boolean havePrefixInCommon(byte[] from, byte[] to) {
        return Math.min(from.length, to.length) >= PREFIX_BYTES
                && Arrays.equals(from, 0, PREFIX_BYTES, to, 0, PREFIX_BYTES);
    }

    /** The caller closes them. */
    static Options create() {
        Options options = new Options();
        options.setTablePropertiesCollectorFactory(List.of(MANY_DELETIONS));
        return options.setCreateIfMissing(true)
                .useFixedLengthPrefixExtractor(PREFIX_BYTES)
                .setWriteBufferSize(WRITE_BUFFER_BYTES)
                .setMemtablePrefixBloomSizeRatio(0.02)
                .setMaxTotalWalSize(4 * WRITE_BUFFER_BYTES)
                // Each flush overlaps the whole first level, so a large one would be rewritten again and again.
                .setMaxBytesForLevelBase(4 * WRITE_BUFFER_BYTES)
                .setTargetFileSizeBase(WRITE_BUFFER_BYTES)
                .setBytesPerSync(1 << 20) // or a sync of the log waits behind a whole table
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(CACHE)
                        .setFilterPolicy(FILTER)
                        .setCacheIndexAndFilterBlocks(true)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setPinL0FilterAndIndexBlocksInCache(true))
                .setCompressionType(CompressionType.NO_COMPRESSION) // encrypted payloads do not compress
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setAllowFAllocate(false) // or closing a database would make a full disk look usable
                .setKeepLogFileNum(2);
    }
}
