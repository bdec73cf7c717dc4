package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The helper process under the runtimes and the systemd units of the packages. */
@Tag("long")
@Tag("own-cluster")
class DevicePackagesIT {
    private static final String TOKENS = """
            for user in craton-hsm craton-device; do
                store=/var/lib/$user/softhsm
                mkdir -p $store/tokens
                export SOFTHSM2_CONF=$store/conf
                echo "directories.tokendir = $store/tokens" >$SOFTHSM2_CONF
                softhsm2-util --init-token --free --label platform --so-pin 12345678 --pin 87654321
                pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin 87654321 \\
                    --keygen --key-type AES:32 --extractable --label old-key
                echo 87654321 >$store/pin
                cp /root/tls/* $store
                chmod -R go= $store
                chown -R $user: /var/lib/$user
            done
            """;

    private static final String SETTINGS = """
            ln -s /usr/lib/craton-hsm-admin/runtime/bin/java /usr/local/bin/
            store=/var/lib/craton-device/softhsm
            cat >/etc/craton-device/device.properties <<END
            host = 127.0.0.1
            port = 7443
            ca = $store/ca.pem
            certificate = $store/ca-board.pem
            private-key = $store/ca-board.key
            clients = hsm1
            module = /usr/lib/softhsm/libsofthsm2.so
            token = platform
            pin-file = $store/pin
            environment.SOFTHSM2_CONF = $store/conf
            END
            store=/var/lib/craton-hsm/softhsm
            cat >>/etc/craton-hsm/node.conf <<END
            devices.own {
              module = /usr/lib/softhsm/libsofthsm2.so, token = platform, pin-file = $store/pin
              environment.SOFTHSM2_CONF = $store/conf, arrangement = single
            }
            devices.board {
              helper { host = "127.0.0.1", port = 7443, ca = $store/ca.pem }
              helper { certificate = $store/ca-hsm1.pem, private-key = $store/ca-hsm1.key }
              arrangement = shared
            }
            END
            systemctl enable --now craton-device
            systemctl restart craton-hsm
            """;

    @Test
    void everyPackageStartsTheHelper() throws IOException {
        try (RootFileSystem system =
                RootFileSystem.named("hsm1").systemd().with("softhsm2").start()) {
            system.install(Packages.deb("node-deb"), Packages.deb("admin-deb"));
            String page = Files.readString(Repository.resolve("docs/reference/devices.md"));
            String installation = page.split("```sh\n", -1)[1].split("```", -1)[0];
            system.shell("cd " + Packages.file(".tar.gz", "device").getParent() + "\n" + installation)
                    .succeeds();
            TestAuthority authority = TestAuthority.create(Files.createDirectory(system.file("/root/tls")), "ca");
            authority.issue("board");
            authority.issue("hsm1");
            system.run("craton-hsm", "setup", "--host", "127.0.0.1").succeeds();
            system.shell(TOKENS + SETTINGS).succeeds();
            system.service("craton-hsm").awaitServing();

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(system.run("craton-admin", "device", "list", "-o", "json")
                                    .succeeds()
                                    .out()
                                    .lines())
                            .filteredOn(line -> line.contains("\"up\""))
                            .hasSize(2));
            Result migration = system.shell("""
                    store=/var/lib/craton-hsm/softhsm
                    officer=/etc/craton-hsm/ca/operators/crypto-officer
                    SOFTHSM2_CONF=$store/conf craton-admin key import --from pkcs11 --all --source-pin-file $store/pin \\
                        --certificate $officer.pem --private-key $officer.key \\
                        --token first --pin-file /etc/craton-hsm/pins/user.pin /usr/lib/softhsm/libsofthsm2.so
                    """);
            assertThat(migration.succeeds().out()).contains("old-key");
        }
    }
}
