package io.craton.hsm.ops.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditVerifyTest {
    @Test
    void aHashChainThatAnyoneCouldHaveWrittenFails(@TempDir Path logs) throws IOException {
        AuditEntry entry = new AuditEntry(
                Instant.EPOCH, new Actor.Person("local:olga", ""), AuditAction.of("Sign"), AuditEntry.SUCCESS, "");
        Files.writeString(
                logs.resolve("%018d.jsonl".formatted(1)),
                new String(ChainHead.before("n1").add(entry).line(), StandardCharsets.UTF_8) + "\n");
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);

        int exitCode = AdminCli.commandLine()
                .setOut(out)
                .setErr(out)
                .execute("audit", "verify", "--profile", "of-no-cluster", logs.toString());

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(text.toString()).contains("NOT VERIFIED", "Cannot get the public keys", "Specify --audit-keys");
    }
}
