package io.craton.hsm.core.tls;

import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects the blocks of one kind from a PEM file (RFC 7468), which may also hold a private key. */
final class PemBlocks {
    private static final byte SEQUENCE = 0x30;
    private static final Pattern BOUNDARY = Pattern.compile("-----(?:BEGIN|END) [^\\n-]*+-----");

    private PemBlocks() {}

    /**
     * Returns the DER of each block, which the caller wipes if it is secret. A file in DER counts as one block.
     *
     * @param begin matches the first line of the wanted blocks; its first group is the label
     * @throws FileSystemException with a reason that does not quote the file
     */
    static List<byte[]> read(Path file, Pattern begin, int maxBytes) throws IOException {
        byte[] content = {};
        char[] text = {};
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(maxBytes + 1);
            if (content.length > maxBytes) {
                throw new IOException("it is larger than " + maxBytes + " bytes");
            }
            if (isDer(content)) {
                return List.of(content.clone());
            }
            text = TextInput.readSecret(new ByteArrayInputStream(content), maxBytes);
            return blocks(text, begin);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new FileSystemException(file.toString(), null, e.getMessage());
        } finally {
            Arrays.fill(content, (byte) 0);
            Arrays.fill(text, '\0');
        }
    }

    /** A sequence whose length takes one to four more bytes. No text begins like this. */
    private static boolean isDer(byte[] content) {
        return content.length > 1 && content[0] == SEQUENCE && content[1] <= (byte) 0x84;
    }

    private static List<byte[]> blocks(char[] text, Pattern begin) throws IOException {
        List<byte[]> blocks = new ArrayList<>();
        Matcher first = begin.matcher(CharBuffer.wrap(text));
        Matcher last = BOUNDARY.matcher(CharBuffer.wrap(text));
        while (first.find()) {
            String label = first.group(1);
            if (!last.find(first.end()) || !last.group().equals("-----END " + label + "-----")) {
                throw new IOException("the block " + label + " has no END line");
            }
            byte[] base64 = Utf8.encodeAndWipe(Arrays.copyOfRange(text, first.end(), last.start()));
            try {
                blocks.add(Base64.getMimeDecoder().decode(base64));
            } catch (IllegalArgumentException _) {
                throw new IOException("the block " + label + " is not Base64");
            } finally {
                Arrays.fill(base64, (byte) 0);
            }
        }
        return blocks;
    }
}
