package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.statement.AttestationException;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.StatementVerifier;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A statement whose signature and chain are valid. Each check throws if it fails. */
record VerifiedStatement(Response<StatementClaims> content, Octets publicKey, X509Certificate signer) {

    static VerifiedStatement read(Path statement, Path authority, Instant at) throws CliException {
        try {
            StatementVerifier.Verified verified = StatementVerifier.verify(
                    InputFiles.certificates(statement), InputFiles.certificates(authority), at);
            Response<StatementClaims> claims = Response.parse(verified.claims(), StatementClaims.class);
            check(
                    claims.value().format() == StatementFormat.VERSION,
                    "it has a newer format; use a newer craton-admin");
            return new VerifiedStatement(claims, verified.publicKey(), verified.signer());
        } catch (AttestationException e) {
            throw rejected(String.valueOf(e.getMessage()));
        } catch (JsonProcessingException e) {
            throw rejected("its claims have an unknown format");
        }
    }

    StatementClaims claims() {
        return content.value();
    }

    void requireType(String type) throws CliException {
        check(type.equals(claims().type()), "its type is \"" + claims().type() + "\"" + ", not " + type);
    }

    void requireNonce(String nonce) throws CliException {
        check(nonce.equals(claims().nonce()), "it does not have your nonce");
    }

    void requireKey(Octets expected) throws CliException {
        String fingerprint = Sha256.hex(expected.toByteArray());
        check(claims().hasKey(it -> fingerprint.equals(it.fingerprint())), "it is not about this public key");
    }

    void requireDocument(String sha256) throws CliException {
        check(new StatementClaims.Document(sha256).equals(claims().document()), "it is not about this document");
    }

    void require(List<KeyRequirement> requirements) throws CliException {
        List<String> failed = requirements.stream()
                .filter(it -> !it.isMetBy(claims()))
                .map(KeyRequirement::toString)
                .toList();
        check(failed.isEmpty(), "the key does not meet these requirements: " + String.join(", ", failed));
    }

    void requireCheckpointBy(List<NoteKey> nodes) throws CliException {
        int signers = checkpoint().map(it -> it.signers(nodes).size()).orElse(0);
        check(
                signers > nodes.size() / 2,
                "its audit checkpoint is signed by only " + signers + " of " + nodes.size() + " keys");
    }

    Optional<Checkpoint.Signed> checkpoint() {
        return Optional.ofNullable(claims().auditCheckpoint()).flatMap(Checkpoint::parse);
    }

    private static void check(boolean holds, String reason) throws CliException {
        if (!holds) {
            throw rejected(reason);
        }
    }

    private static CliException rejected(String reason) {
        return new CliException(ExitCode.FAILED, "statement rejected: " + PlainText.of(reason));
    }
}
