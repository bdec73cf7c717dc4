package io.craton.hsm.core.feature;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The feature level of this build: the highest level of its features. It is in a resource, so that upgrade tests can
 * replace it.
 */
public final class BuildLevel {
    private static final String RESOURCE = "build-level";
    private static final int MAX_BYTES = 16;
    private static final int LEVEL = read();

    private BuildLevel() {}

    public static int get() {
        return LEVEL;
    }

    private static int read() {
        try (InputStream in = BuildLevel.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException("this build has no feature level");
            }
            String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip();
            int level = Integer.parseInt(text);
            if (level < ClusterLevel.LOWEST) {
                throw new IllegalStateException("this build has the invalid feature level " + level);
            }
            return level;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
