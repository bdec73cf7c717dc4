package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the installed services under systemd, and calls them as the API server would, but with curl. */
@Tag("long")
@Tag("own-cluster")
@Timeout(1_800)
class KubernetesPackageIT {
    private static final String UNITS = " craton-kubernetes@kms-plugin craton-kubernetes@token-signer";
    private static final String STATUS = call("kms", "v2.KeyManagementService/Status");
    private static final String KEYS = call("signer", "v1.ExternalJWTSigner/FetchKeys");

    private static final String SET_UP = """
            export HOME=/root CRATON_HOME=/root/demo
            craton-hsm demo up --nodes 1
            eval "$(craton-hsm demo env)"
            eval "$(craton-hsm demo env --for vault)"
            for key in 'secrets", "type": "aes-256' 'tokens", "type": "ec-p-256'; do
              curl -sS --fail --cacert "$VAULT_CACERT" --oauth2-bearer "$VAULT_TOKEN" \\
                --json '{"name": "kubernetes-'"$key"'"}' "$VAULT_ADDR/kms/v1/tokens/$CRATON_TOKEN/keys"
            done
            install -D -m 644 "$VAULT_CACERT" /etc/craton-kubernetes/ca.pem
            cd /etc/craton-kubernetes
            echo "$VAULT_TOKEN" | install -m 640 -g craton-kubernetes /dev/stdin api.token
            printf 'CRATON_%s\\n' "KMS_NODES=$VAULT_ADDR" "KMS_CA=$PWD/ca.pem" "TOKEN=$CRATON_TOKEN" \\
              "API_TOKEN_FILE=$PWD/api.token" >settings.env
            """;

    @Test
    void servesBothSocketsAfterACrashAndAnUpgradeAndLeavesNothingBehind() {
        try (RootFileSystem machine =
                RootFileSystem.named("control").with("curl").systemd().start()) {
            machine.install(Packages.deb("kubernetes"), Packages.deb("node-deb"))
                    .succeeds();
            assertThat(machine.shell("ls /usr/lib/craton-hsm-kubernetes/lib")
                            .succeeds()
                            .out())
                    .doesNotContain("pekko", "ratis", "jetty");
            machine.shell(SET_UP + "systemctl enable --now" + UNITS).succeeds();
            awaitService(machine);
            machine.runAs("daemon", "sh", "-c", STATUS).fails(7);

            machine.shell("systemctl kill --signal=KILL" + UNITS).succeeds();
            awaitService(machine);

            List<String> before = processes(machine);
            machine.install(Packages.deb("kubernetes")).succeeds();
            awaitService(machine);
            assertThat(processes(machine)).doesNotContainAnyElementsOf(before);

            machine.run("dpkg", "--purge", "craton-hsm-kubernetes").succeeds();
            assertThat(processes(machine)).containsOnly("0");
            assertThat(machine.shell("find /etc /usr /var -name 'craton*kubernetes*' -not -path '*/docs/*'")
                            .succeeds()
                            .out())
                    .isEmpty();
        }
    }

    /** A gRPC call with an empty message. */
    private static String call(String socket, String method) {
        return "head -c 5 /dev/zero | curl -sS -m 20 -D - -o /dev/null --http2-prior-knowledge --data-binary @- -H 'TE: trailers' -H 'Content-Type: application/grpc' --unix-socket /run/craton-kubernetes/"
                + socket + ".sock http://localhost/" + method;
    }

    private static void awaitService(RootFileSystem machine) {
        for (String call : List.of(STATUS, KEYS)) {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(
                                    machine.shell(call + " || journalctl -n 20").out())
                            .contains("grpc-status: 0"));
        }
    }

    private static List<String> processes(RootFileSystem machine) {
        return List.of(machine.shell("systemctl show --value -p MainPID" + UNITS)
                .succeeds()
                .out()
                .split("\\s+"));
    }
}
