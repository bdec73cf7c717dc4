package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The root of the cluster's tree at a given size (c2sp.org/tlog-checkpoint), which the nodes cosign
 * (c2sp.org/tlog-cosignature).
 *
 * @param origin the name of the log, without spaces or {@code +}
 * @param size the number of leaves
 */
public record Checkpoint(String origin, long size, Octets root) {
    /** Maximum number of signatures in one signed note. */
    public static final int MAX_SIGNATURES = AuditTree.MAX_NODES;

    private static final Pattern TEXT =
            Pattern.compile("([!-*,-~]{1,128})\n(0|[1-9][0-9]{0,17})\n([A-Za-z0-9+/]{43}=)\n");
    private static final Pattern SIGNATURE = Pattern.compile("\u2014 ([^ +]{1,256}) ([A-Za-z0-9+/=]{8,8192})");

    /** A checkpoint as a signed note. */
    public record Signed(Checkpoint checkpoint, List<Cosignature> signatures) {
        public Signed {
            signatures = List.copyOf(signatures);
        }

        /** The text of the signed note. */
        public String text() {
            StringBuilder text = new StringBuilder(checkpoint.text()).append('\n');
            signatures.forEach(signature -> text.append(signature.line()).append('\n'));
            return text.toString();
        }

        /**
         * Those of {@code keys} that have signed. Signatures by unknown keys are ignored, as the specification
         * requires.
         */
        public List<NoteKey> signers(Collection<NoteKey> keys) {
            return keys.stream()
                    .filter(key -> signatures.stream().anyMatch(it -> it.isBy(key, checkpoint)))
                    .toList();
        }
    }

    /**
     * One line of a signed note.
     *
     * @param value the key's id and the signature
     */
    public record Cosignature(String name, Octets value) {
        private static final int TIME_BYTES = Long.BYTES;

        String line() {
            return "\u2014 " + name + " " + Base64.getEncoder().encodeToString(value.toByteArray());
        }

        /** Whether this is a valid signature of {@code checkpoint} by {@code key}. */
        public boolean isBy(NoteKey key, Checkpoint checkpoint) {
            byte[] bytes = value.toByteArray();
            int head = NoteKey.ID_BYTES + TIME_BYTES;
            return name.equals(key.name())
                    && bytes.length > head
                    && key.id().equals(Octets.copyOf(bytes, 0, NoteKey.ID_BYTES))
                    && key.verifies(
                            checkpoint.message(ByteBuffer.wrap(bytes).getLong(NoteKey.ID_BYTES)),
                            Arrays.copyOfRange(bytes, head, bytes.length));
        }
    }

    public Checkpoint {
        if (size < 0 || root.length() != MerkleHash.BYTES) {
            throw new IllegalArgumentException("a checkpoint of " + size + " leaves");
        }
    }

    /** The text that is signed. */
    public String text() {
        return origin + "\n" + size + "\n" + Base64.getEncoder().encodeToString(root.toByteArray()) + "\n";
    }

    /** @param epochSeconds the time of signing */
    public Cosignature cosign(NoteSigner signer, long epochSeconds) {
        byte[] signature = signer.sign(message(epochSeconds)).toByteArray();
        ByteBuffer value = ByteBuffer.allocate(NoteKey.ID_BYTES + Long.BYTES + signature.length);
        value.put(signer.key().id().toByteArray()).putLong(epochSeconds).put(signature);
        return new Cosignature(signer.key().name(), Octets.wrap(value.array()));
    }

    private byte[] message(long epochSeconds) {
        return ("cosignature/v1\ntime " + epochSeconds + "\n" + text()).getBytes(StandardCharsets.UTF_8);
    }

    /** Parses a signed note. Returns empty if it is not a checkpoint in this format. */
    public static Optional<Signed> parse(String note) {
        int end = note.lastIndexOf("\n\n");
        if (end < 0 || !note.endsWith("\n")) {
            return Optional.empty();
        }
        Matcher text = TEXT.matcher(note.substring(0, end + 1));
        List<String> lines =
                note.substring(end + 2).lines().limit(MAX_SIGNATURES + 1L).toList();
        if (!text.matches() || lines.size() > MAX_SIGNATURES) {
            return Optional.empty();
        }
        List<Cosignature> signatures = new ArrayList<>();
        for (String line : lines) {
            Matcher signature = SIGNATURE.matcher(line);
            Optional<byte[]> value = signature.matches() ? decoded(signature.group(2)) : Optional.empty();
            if (value.isEmpty()) {
                return Optional.empty();
            }
            signatures.add(new Cosignature(signature.group(1), Octets.wrap(value.get())));
        }
        return decoded(text.group(3))
                .map(root -> new Signed(
                        new Checkpoint(text.group(1), Long.parseLong(text.group(2)), Octets.wrap(root)), signatures));
    }

    private static Optional<byte[]> decoded(String base64) {
        try {
            return Optional.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
