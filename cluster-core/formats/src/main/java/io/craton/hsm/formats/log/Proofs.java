package io.craton.hsm.formats.log;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.Finding;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.audit.MerkleProofBuilder;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates proofs from exported log and tree files. Reads them once or twice, in bounded memory. Not thread-safe. */
public final class Proofs {
    private final LogFiles files;
    private final TreeCheck tree;

    private Proofs(LogFiles files, TreeCheck tree) {
        this.files = files;
        this.tree = tree;
    }

    /**
     * @param paths plain or compressed files, or directories that contain them
     * @throws AuditLogException if the tree files fail verification
     */
    public static Proofs of(List<Path> paths) throws IOException, AuditLogException {
        LogFiles files = LogFiles.of(paths);
        List<Finding> findings = new ArrayList<>();
        TreeCheck tree = new TreeCheck(List.of(), findings::add);
        tree.check(files.trees());
        if (!findings.isEmpty()) {
            throw new AuditLogException(
                    "cannot create a proof because the audit tree files fail verification: " + findings.getFirst());
        }
        return new Proofs(files, tree);
    }

    /** The signed checkpoint of the largest tree. */
    public Checkpoint.Signed latest() throws AuditLogException {
        return tree.latest().orElseThrow(() -> new AuditLogException("there is no signed checkpoint in these files"));
    }

    /**
     * Proves that a record is in the tree.
     *
     * @throws AuditLogException if the record is missing or not yet covered by a checkpoint
     */
    public Proof.OfRecord ofRecord(String node, long sequence) throws IOException, AuditLogException {
        Checkpoint.Signed checkpoint = latest();
        TreeCheck.Leaf leaf = anchorOf(node, sequence)
                .filter(it -> it.index() < checkpoint.checkpoint().size())
                .orElseThrow(() -> new AuditLogException(
                        "record " + sequence + " of " + node + " is not covered by a checkpoint in these files"));
        long first = leaf.signed().anchor().first();
        long last = leaf.signed().anchor().last();
        MerkleProofBuilder inAnchor = MerkleProofBuilder.ofInclusion(sequence - first, last - first + 1);
        String line = readRange(node, first, last, sequence, inAnchor);
        return new Proof.OfRecord(
                line,
                inAnchor.path(),
                leaf.signed(),
                leaf.index(),
                path(MerkleProofBuilder.ofInclusion(
                        leaf.index(), checkpoint.checkpoint().size())),
                checkpoint);
    }

    /**
     * Proves that the tree was only appended to between two checkpoints.
     *
     * @throws AuditLogException if the tree in these files is smaller than either checkpoint
     */
    public Proof.OfGrowth ofGrowth(Checkpoint.Signed from, Checkpoint.Signed to) throws IOException, AuditLogException {
        long before = from.checkpoint().size();
        long size = to.checkpoint().size();
        if (before < 1 || before > size) {
            throw new AuditLogException("a tree of " + before + " anchors cannot grow to " + size);
        }
        return new Proof.OfGrowth(from, to, path(MerkleProofBuilder.ofGrowth(before, size)));
    }

    private Optional<TreeCheck.Leaf> anchorOf(String node, long sequence) throws IOException {
        try (TreeCheck.Leaves leaves = tree.leaves()) {
            Optional<TreeCheck.Leaf> leaf = leaves.next();
            while (leaf.isPresent()
                    && !(leaf.get().isOf(node)
                            && leaf.get().signed().anchor().first() <= sequence
                            && sequence <= leaf.get().signed().anchor().last())) {
                leaf = leaves.next();
            }
            return leaf;
        }
    }

    private List<Octets> path(MerkleProofBuilder maker) throws IOException, AuditLogException {
        try (TreeCheck.Leaves leaves = tree.leaves()) {
            maker.skip(tree.omitted());
            for (Optional<TreeCheck.Leaf> leaf = leaves.next(); leaf.isPresent(); leaf = leaves.next()) {
                maker.accept(leaf.get().signed().leaf());
            }
            return maker.path();
        } catch (IllegalStateException e) {
            throw new AuditLogException("anchors are missing in these files: " + e.getMessage(), e);
        }
    }

    /** @return the line of record {@code wanted} */
    private String readRange(String node, long first, long last, long wanted, MerkleProofBuilder maker)
            throws IOException, AuditLogException {
        long next = first;
        String found = "";
        for (LogFiles.Part part : files.nodes().getOrDefault(node, List.of())) {
            if (part.begin().sequence() > last) {
                break;
            }
            try (Lines lines = Lines.of(part.file())) {
                for (Optional<byte[]> line = lines.next(); line.isPresent() && next <= last; line = lines.next()) {
                    if (ChainLink.of(line.get()).sequence() == next) {
                        maker.accept(MerkleHash.ofLeaf(line.get()));
                        found = next == wanted ? new String(line.get(), StandardCharsets.UTF_8) : found;
                        next++;
                    }
                }
            } catch (CorruptRecordException e) {
                throw new AuditLogException("the log was changed: " + part.file() + ": " + e.getMessage(), e);
            }
        }
        if (next <= last) {
            throw new AuditLogException("record " + next + " of " + node + " is not in these files");
        }
        return found;
    }
}
