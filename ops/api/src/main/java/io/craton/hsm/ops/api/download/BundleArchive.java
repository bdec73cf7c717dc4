package io.craton.hsm.ops.api.download;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The ZIP file of a support bundle. Thread-safe. */
public final class BundleArchive {
    private final ZipOutputStream zip;

    /** The caller closes {@code out} after {@link #finish}. */
    public BundleArchive(OutputStream out) {
        this.zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
    }

    public synchronized void add(String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry("craton-support/" + name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    public synchronized void finish() throws IOException {
        zip.finish();
    }
}
