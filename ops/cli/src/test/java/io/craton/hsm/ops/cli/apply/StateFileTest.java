package io.craton.hsm.ops.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateFileTest {
    @TempDir
    private Path directory;

    private DesiredState read(String text) throws IOException, CliException {
        return StateFile.read(Files.writeString(directory.resolve("hsm.yaml"), text));
    }

    /** A semicolon stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        '' | line 1: expected tokens
        tokens:; a:;  unatended: true;  device: b | line 3: unknown setting "unatended"; expected allow, device, key-policy,
        tokens:; a: {}; a: {} | line 3: Duplicate field 'a'
        tokens: [a] | expected entries of the form
        tokens: {a: {unattended: 1}} | expected true or false
        tokens:; a:;  keys:;   k:;    usage: [sign];backups: {} | line 4: type is missing
        tokens: {a: {keys: {k: {type: des}}}} | The type must be one of
        tokens: {a: {keys: {k: {type: ec, usage: [encrypt]}}}} | sign, derive
        tokens: {a: {keys: {k: {type: ec, usage: sign}}}} | expected a list
        tokens: {a: {keys: {k: {type: ec, limits: {sing: {total: 1}}}}}} | The operation must be one of
        tokens: {a: {keys: {k: {type: ec, rotation: {every: 90m0}}}}} | expected a period
        tokens: {a: {keys: {k: {type: ec, rotation: {every: 59m}}}}} | at least 1h
        applications:; web:;  grants:;backups: {} | line 3: the value is missing
        applications: {web: {grants: [{token: a}]}} | either all-keys, or
        applications: {web: {grants: [{token: a, key: b, alow: [sign]}]}} | unknown setting "alow"
        applications: {web: {grants: [{token: a, key: b, allow: []}]}} | unknown operation
        applications: {web: {grants: [{token: &t a, key: *t}]}} | aliases
        applications: {web: {credentials: ["token:0123456789abcdef"]}} | cannot be listed
        applications: {web: {interfaces: [all]}} | an interface is one of
        applications: {web: {interfaces: []}} | must not be empty
        applications: {"a b": {}} | a name has 1 to 64
        providers: {a: {issuer: x}} | kind must be ldap or oidc
        providers: {a: {kind: ldap, issuer: x}} | unknown setting "issuer"; expected kind, trusted-ca, account-dn,
        providers: {a: {kind: ldap, max-depth: deep}} | must be a whole number
        providers: {a: {kind: oidc, secret: x}} | a secret cannot be in this file
        providers: {a: {kind: oidc, secret-file: /etc/shadow}} | a secret cannot be in this file
        providers: {a: {kind: oidc, trusted-ca: ca.pem}} | the text of certificates
        roles: [{group: a, name: b, roles: [viewer]}] | either group or name
        roles: [{group: a}] | at least one role
        roles: [{group: a, roles: [viewer], tokens: []}] | must not be empty
        approvals: {preset: strict} | preset must be
        approvals: {require: {key.destroy: 1}} | an effect must be one of
        approvals: {tokens: {a: {require: {cluster: 1}}}} | cannot have a rule for one token
        backups: {keep-days: 010} | begin with 0
        backups: {keep-days: 0.5} | expected a whole number
        backups: {keep-days: ""} | expected a whole number
        backups: {every: 3600} | expected a period
        backups: {};---;tokens: {} | only one document
        backups: {;tokens | line 2:
        """)
    void refusesAMistakeAndSaysWhereItIs(String text, String message) {
        assertThatThrownBy(() -> read(text.replace(';', '\n')))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        CliException.class, it -> assertThat(it.exitCode()).isEqualTo(ExitCode.USAGE));
    }

    @Test
    void keepsTextThatLooksLikeANumberOrAFlag() throws Exception {
        assertThat(read("tokens: {no: {keys: {1e3: {type: aes, tags: {country: no, version: 1.10}}}}}"))
                .extracting("tokens.no.keys.1e3.tags")
                .isEqualTo(Map.of("country", "no", "version", "1.10"));
    }

    @Test
    void readsAFileUpToItsLimit() throws Exception {
        String text = "cluster: a" + "\n".repeat(StateFile.MAX_BYTES - 10);

        assertThat(read(text).cluster()).isEqualTo("a");
        assertThatThrownBy(() -> read(text + "\n")).hasMessageContaining("is longer than");
    }
}
