package io.craton.hsm.ops.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.CondaProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code craton-hsm dev} as users do: from shell scripts, with unmodified clients. */
@Tag("own-node")
class DevIT {
    private static final String GUIDE = "docs/tutorials/testing.md";

    /** {@code start} takes options, and returns when the server is ready. */
    private static final String FUNCTIONS = """
        start() {
            craton-hsm dev --port 0 --env-file hsm.env "$@" >out 2>err &
            server=$!
            trap 'kill $server 2>/dev/null || true' EXIT
            until [ -e hsm.env ]; do kill -0 $server || { cat err; exit 1; }; sleep 0.1; done
            . ./hsm.env
        }
        pending() { until craton-admin approval list | awk '/pending/ { id = $1 } END { print id; exit !id }' >id; do sleep 0.5; done; cat id; }
        stop() { kill $server; wait $server || [ $? = 143 ]; }
        transit() { curl -sS --cacert "$VAULT_CACERT" -H "X-Vault-Token: ${3:-$VAULT_TOKEN}" -d "$2" "$VAULT_ADDR/v1/transit/$1"; }
        """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void theScriptOfTheGuideEncryptsAndSignsAndLeavesNothingBehind() throws Exception {
        String output = run(block("sh", "hsm.env") + "echo \"files: $(dirname $CRATON_HSM_CONFIG)\"");

        assertThat(output).contains("vault:v1:").doesNotContain("WARN");
        assertThat(directory.resolve("hello.sig")).hasSize(64);
        assertThat(Path.of(output.replaceFirst("(?s).*files: (\\S+).*", "$1"))).doesNotExist();
        assertThat(directory.resolve("hsm.env")).doesNotExist();
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void theFixtureOfTheGuideWorksInPytest() throws Exception {
        Files.writeString(directory.resolve("test_hsm.py"), block("python", "pytest"));

        assertThat(run("/usr/bin/python3 -m pytest -q test_hsm.py")).contains("1 passed");
    }

    @Test
    void keepsItsKeysInADirectoryAndTakesOtherCredentialsAtTheNextStart() throws Exception {
        Files.writeString(directory.resolve("hsm.yaml"), block("yaml", "tokens:"));

        String output = run(FUNCTIONS + """
            start --data data --apply hsm.yaml
            craton-admin key list --token dev
            ciphertext=$(transit encrypt/orders '{"plaintext":"aGVsbG8="}' | grep -o 'vault:v1:[^"]*')
            if curl -sS -m 5 "${VAULT_ADDR/https/http}/healthz" | grep serving; then exit 1; fi
            craton-hsm dev --port 0 --data data --env-file hsm.env || [ -e hsm.env ]
            kill -KILL $server; wait $server || rm hsm.env
            craton-hsm dev --port 0 --data data --pin 654321 || true
            CRATON_DEV_API_TOKEN=second start --data data --apply hsm.yaml --tls-name hsm.test
            transit decrypt/orders "{\\"ciphertext\\":\\"$ciphertext\\"}" root
            transit decrypt/orders "{\\"ciphertext\\":\\"$ciphertext\\"}"
            curl -sS --cacert "$REQUESTS_CA_BUNDLE" --connect-to ::127.0.0.1: "${VAULT_ADDR/127.0.0.1/hsm.test}/healthz"
            stop
            """);

        assertThat(output)
                .containsSubsequence(
                        "release",
                        "is in use by another",
                        "created with another --pin",
                        "credential is invalid",
                        "\"plaintext\":\"aGVsbG8=\"",
                        "\"serving\":true");
    }

    @Test
    void refusesBadInputBeforeItChangesAnything() throws Exception {
        Files.writeString(directory.resolve("mine.env"), "SECRET=1");
        Files.writeString(directory.resolve("bad.yaml"), "tokens: {dev: {colour: red}}");

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String output = run("""
                for options in "--env-file mine.env" "--data ." "--apply bad.yaml" "--pin 1234" "--host 192.0.2.1" "--kmip-port %d"; do
                    if craton-hsm dev --port 0 $options; then exit 1; fi
                done
                """.formatted(taken.getLocalPort()));

            assertThat(output.lines()).hasSize(6);
            assertThat(output)
                    .containsSubsequence(
                            "was not written by", "is not empty", "colour", "a PIN has 6", "cannot listen on");
        }
        assertThat(directory.resolve("mine.env")).hasContent("SECRET=1");
    }

    @Test
    void runsAScriptForVault() throws Exception {
        String output = run(FUNCTIONS + "vault() { " + CondaProgram.VAULT.path() + " \"$@\"; }\n" + """
            start --plain-http
            unset VAULT_CACERT
            vault status
            vault secrets enable transit
            vault secrets enable -path=sops transit
            vault secrets enable -version=2 kv
            vault write -f sops/keys/files
            vault kv put kv/database password=first
            vault kv put secret/service password=second
            VAULT_TOKEN=$(vault token create -ttl=10m -field=token)
            vault token lookup | grep -E '^ttl +(9m|10m)'
            VAULT_TOKEN=$(vault token create -ttl=24h -field=token)
            vault token lookup | grep -E '^ttl +(9m|10m)'
            if vault token create -policy=reader; then exit 1; fi
            ciphertext=$(vault write -field=ciphertext sops/encrypt/files plaintext=aGVsbG8=)
            echo "result: $(vault write -field=plaintext sops/decrypt/files ciphertext=$ciphertext) $(vault kv get -field=password kv/database)"
            vault secrets disable sops
            if vault read sops/keys/files; then exit 1; fi
            stop
            """);

        assertThat(output).contains("result: aGVsbG8= first");
    }

    @Test
    void runsAScriptForLocalStack() throws Exception {
        String output = run(FUNCTIONS + "aws() { " + CondaProgram.AWS.path()
                + " --endpoint-url \"$VAULT_ADDR\" --output text \"$@\"; }\n" + """
            start --plain-http
            unset "${!AWS_@}"
            export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_DEFAULT_REGION=eu-central-1
            curl -fsS "$VAULT_ADDR/_localstack/health"
            arn=$(aws kms create-key --tags TagKey=_custom_id_,TagValue=fixed --query KeyMetadata.Arn)
            aws kms put-key-policy --key-id "$arn" --policy '{"Statement": {"Effect": "Deny"}}'
            aws kms create-alias --alias-name alias/orders --target-key-id "$arn"
            aws kms encrypt --key-id alias/orders --plaintext aGVsbG8= --query CiphertextBlob | base64 -d >blob
            echo "result: $arn $(aws kms decrypt --ciphertext-blob fileb://blob --query Plaintext)"
            stop
            """);

        assertThat(output)
                .contains("\"kms\": \"running\"", "result: arn:aws:kms:eu-central-1:000000000000:key/fixed aGVsbG8=");
    }

    @Test
    void servesPyKmipWithTheSettingsThatItPrints() throws Exception {
        String output = run(FUNCTIONS + """
            start
            /usr/bin/python3 -W ignore -c '
            import os
            from kmip.pie.client import ProxyKmipClient, enums
            with ProxyKmipClient(config_file=os.environ["PYKMIP_CONFIG"]) as client:
                print("bytes:", len(client.get(client.create(enums.CryptographicAlgorithm.AES, 256)).value))'
            stop
            """);

        assertThat(output).contains("bytes: 32");
    }

    @Test
    void signsOnlyAsApprovedInTheTutorialForReleases() throws Exception {
        String script = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/tutorials/two-person-signing.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> !block.contains("craton-hsm dev"))
                .collect(Collectors.joining())
                .replace("3f9a0c11be42", "$(pending)")
                .replaceAll("(?m)^(.*) +# refused$", "if $1; then exit 1; fi");

        String output = run(FUNCTIONS + "start\n" + script + "stop");

        assertThat(output)
                .containsSubsequence("waits for approvers", "Verified OK", "Uses on approval", "alice", "bob");
    }

    @Test
    @Tag("full")
    void cosignSignsThroughVaultAndAwsOnlyAfterTwoApprovals() throws Exception {
        String output = run(FUNCTIONS + "cosign() { " + CondaProgram.COSIGN.path() + " \"$@\"; }\n" + """
            start
            craton-admin key generate --token dev --type ec --label release
            craton-admin approval require use 2
            craton-admin key require-approval --token dev release
            sign() { cosign sign-blob --yes --key $key --use-signing-config=false --tlog-upload=false --bundle bundle file; }
            for key in hashivault://release awskms:///alias/release; do
                echo "signed with $key" >file
                cosign public-key --key $key >release.pub
                for approver in alice bob; do
                    if sign; then exit 1; fi
                    craton-admin approval approve $(pending) --profile $approver
                done
                sign
                cosign verify-blob --key release.pub --insecure-ignore-tlog --bundle bundle file
            done
            stop
            """);

        assertThat(output)
                .containsSubsequence("waits for approval", "Verified OK", "waits for approval", "Verified OK");
    }

    @Test
    @Tag("full")
    void aUseOnApprovalIsProvedOfflineAndDoesNotReturnWithAnOldDisk() throws Exception {
        String output = run(FUNCTIONS + """
            start --data data
            craton-admin key generate --token dev --type ec --label release
            craton-admin approval require use 1
            craton-admin key require-approval --token dev release
            craton-admin audit keys --profile alice >keys
            kms() { curl -sS --cacert "$VAULT_CACERT" -H "Authorization: Bearer root" "$VAULT_ADDR/kms/v1/tokens/dev/$1" "${@:2}"; }
            sign() { kms keys/release/sign --json '{"message": "aGVsbG8="}'; }
            request=$(kms keys/release/access-requests --json '{"reason": "2.4"}' | grep -o '[0-9a-f]\\{12\\}')
            craton-admin approval approve $request --profile alice >/dev/null &
            until kms "access-requests/$request?wait=true" | grep ACTIVE; do sleep 0.1; done
            kill -STOP $server; cp -a data snapshot; kill -CONT $server
            sign | grep '"signature"'
            until craton-admin key usage release --since 1h --verify --audit-keys keys --copy evidence --profile alice >/dev/null; do sleep 1; done
            kill -KILL $server; wait $server || rm hsm.env
            craton-admin key usage release --since 1h --offline evidence --audit-keys keys
            rm -r data; mv snapshot data
            start --data data
            sign
            kms access-requests/$request
            stop
            """);

        assertThat(output)
                .containsSubsequence(
                        "\"signature\"",
                        "Uses on approval",
                        Sha256.hex("hello".getBytes(StandardCharsets.UTF_8)),
                        "alice",
                        "Verified",
                        "waits for approval",
                        "EXPIRED");
    }

    /** The first block of the guide in this language that has this text. */
    private static String block(String language, String text) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Repository.resolve(GUIDE)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /** Fails unless every command succeeds. Returns both kinds of output. */
    private String run(String script) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().put("PATH", Repository.resolve("bin") + ":" + System.getenv("PATH"));
        shell.environment().put("HOME", directory.toString());
        shell.environment()
                .put("TMPDIR", Files.createDirectories(directory.resolve("tmp")).toString());
        shell.environment().put("CRATON_NO_BUILD", "1");
        shell.environment().remove("CRATON_NODE_JAVA_OPTS");
        Process process = shell.start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as(() -> "the script hangs: " + contentOf(log.toFile()))
                    .isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        return Files.readString(log);
    }
}
