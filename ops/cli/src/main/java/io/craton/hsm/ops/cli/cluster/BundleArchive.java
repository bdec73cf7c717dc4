package io.craton.hsm.ops.cli.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The ZIP file of a support bundle. Thread-safe. */
final class BundleArchive {
    private final ZipOutputStream zip;

    /** The caller closes {@code out} after {@link #finish}. */
    BundleArchive(OutputStream out) {
        this.zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
    }

    synchronized void add(String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry("craton-support/" + name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    synchronized void finish() throws IOException {
        zip.finish();
    }
}
