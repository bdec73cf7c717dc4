package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.ops.cli.client.RequestBody;
import java.nio.CharBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

/** Shares that are generated on the operator's machine, where no cryptographic module runs. */
final class NewShares {
    private NewShares() {}

    static SecureRandom random() {
        return new SecureRandom();
    }

    /** Adds a set and its shares to a request. */
    static void addTo(RequestBody body, ShareSet set, List<Share> shares) {
        CharBuffer list = CharBuffer.allocate(shares.size() * (Share.MAX_TEXT_BYTES + 1));
        for (Share share : shares) {
            byte[] text = share.text();
            for (byte character : text) {
                list.put((char) character);
            }
            list.put(',');
            Arrays.fill(text, (byte) 0);
        }
        char[] joined = Arrays.copyOf(list.array(), list.position() - 1);
        try {
            body.put("shareSet", set.encoded().toHex()).secret("shares", joined);
        } finally {
            Arrays.fill(list.array(), '\0');
            Arrays.fill(joined, '\0');
        }
    }
}
