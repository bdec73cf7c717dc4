package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.statement.AttestationException;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.StatementVerifier;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A statement whose signature and chain are valid. Each check throws if it fails. */
record VerifiedStatement(JsonNode claims, Octets publicKey, X509Certificate signer) {

    static VerifiedStatement read(Path statement, Path authority, Instant at) throws CliException {
        try {
            StatementVerifier.Verified verified = StatementVerifier.verify(
                    InputFiles.certificates(statement), InputFiles.certificates(authority), at);
            JsonNode claims = new ObjectMapper().readTree(verified.claims());
            check(
                    claims.path("format").intValue() == StatementFormat.VERSION,
                    "it has a newer format; use a newer craton-admin");
            return new VerifiedStatement(claims, verified.publicKey(), verified.signer());
        } catch (AttestationException e) {
            throw rejected(String.valueOf(e.getMessage()));
        } catch (JsonProcessingException e) {
            throw rejected("its claims are not JSON");
        }
    }

    void requireType(String type) throws CliException {
        check(claims.path("type").asText().equals(type), "its type is " + claims.path("type") + ", not " + type);
    }

    void requireNonce(String nonce) throws CliException {
        check(nonce.equals(claims.path("nonce").textValue()), "it does not have your nonce");
    }

    void requireKey(Octets expected) throws CliException {
        check(
                Sha256.hex(expected.toByteArray())
                        .equals(claims.at("/key/fingerprint").textValue()),
                "it is not about this public key");
    }

    void requireDocument(String sha256) throws CliException {
        check(sha256.equals(claims.at("/document/sha256").textValue()), "it is not about this document");
    }

    void require(List<KeyRequirement> requirements) throws CliException {
        List<String> failed = requirements.stream()
                .filter(it -> !it.isMetBy(claims))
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
        return Checkpoint.parse(claims.path("auditCheckpoint").asText());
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
