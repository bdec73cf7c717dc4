package io.craton.hsm.ops.members;

import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.MemberKeysCodec;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.formats.file.CheckedFile;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** The keys of the nodes as this node last knew them, for the time when it is sealed or has no majority. */
public record MemberKeysFile(Path dataDirectory) {
    private Path path() {
        return dataDirectory.resolve("member-keys");
    }

    /** Without a usable file, the node knows no keys, like one with an empty disk, and sends no secret to any node. */
    public MemberKeys read() {
        try {
            return new CheckedFile(path())
                    .read(MemberKeysCodec.MAX_BYTES)
                    .map(MemberKeysCodec::decode)
                    .orElse(MemberKeys.NONE);
        } catch (IOException | CorruptRecordException e) {
            LoggerFactory.getLogger(MemberKeysFile.class)
                    .warn("cannot read {}; the node gets the keys from the cluster again: {}", path(), e.toString());
            return MemberKeys.NONE;
        }
    }

    void write(MemberKeys keys) throws IOException {
        new CheckedFile(path()).write(MemberKeysCodec.encode(keys));
    }
}
