package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.DocumentedPage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The RPMs under a real {@code dnf} and systemd, from installation to removal. The system is Debian, so an empty package
 * tells {@code dnf} that it has what Red Hat Enterprise Linux 8 has.
 */
@Tag("long")
@Tag("own-cluster")
class RpmPackagesIT {
    private static final String MODULE = "/usr/lib64/pkcs11/libcraton_hsm.so";

    private static final String BASE_SYSTEM = """
            cat >/root/base.spec <<END
            Name: base
            Version: 8
            Release: 1
            Summary: base
            License: none
            Provides: system-release(releasever) = 8, glibc = 2.28, libgcc, libstdc++, zlib, /bin/sh
            Provides: bash, coreutils, findutils, grep, sed, shadow-utils, util-linux
            %description
            %files
            END
            rpmbuild -bb --quiet --define '_topdir /root/base' /root/base.spec
            printf '[main]\\nassumeyes=1\\n' >/etc/dnf/dnf.conf
            dnf --releasever=8 install /root/base/RPMS/*/*.rpm
            """;

    @Test
    void aNodeKeepsItsKeysThroughAnUpgradeAndARemoval() throws Exception {
        RootFileSystem.assumeAvailable();
        try (RootFileSystem system =
                RootFileSystem.named("hsm1").systemd().with("dnf", "rpm").start()) {
            var _ = new Network(system.unattended());
            shell(system, BASE_SYSTEM);
            for (String part : List.of("node-rpm", "client-rpm", "admin-rpm")) {
                shell(system, "ln -s " + Packages.file(".rpm", part) + " .");
            }

            assertThat(shell(system, DocumentedPage.blocks("docs/install/linux.md", "sh")))
                    .contains(MODULE);
            shell(system, "rpm --verify craton-hsm-{node,client,admin}; systemctl is-enabled craton-hsm");
            assertThat(shell(system, "stat -c '%U %a' /var/lib/craton-hsm")).isEqualTo("craton-hsm 700\n");
            assertThat(shell(system, "craton-admin --profile security-officer token list"))
                    .contains("first");
            Signing signing = new Signing(system, MODULE, "", Signing.firstPin(system)).generateKey();

            NodeService service = system.service("craton-hsm");
            Path newer = Packages.file(".rpm", "node-rpm", "--version", "99.0.0");
            assertThat(shell(system, "systemctl disable craton-hsm; dnf install " + newer))
                    .containsSubsequence(
                            "Stopping ", "craton-hsm.service", "Upgrading", "Starting ", "craton-hsm.service");
            service.awaitServing();
            signing.signs();
            assertThat(system.run("systemctl", "is-enabled", "craton-hsm").out())
                    .isEqualTo("disabled\n");

            shell(system, "systemctl enable craton-hsm; /usr/lib/craton-hsm-admin/bin/create-cache");
            shell(system, "dnf remove craton-hsm-{node,admin}");
            assertThat(service.isRunning()).isFalse();
            assertThat(shell(system, "find /usr/{bin,lib} /etc/systemd /var/cache -name 'craton*'"))
                    .isEmpty();

            shell(system, "dnf install " + newer);
            service.start().awaitServing();
            signing.signs();
        }
    }

    @Test
    void theNodeHasTheSameFilesAsInTheDebianPackage() {
        Result difference = Result.of(
                "bash",
                "-euc",
                """
                diff <(dpkg-deb --fsys-tarfile $0 | tar -t | sed -e '\\,/$,d' -e 's,^./lib,/usr/lib,' -e 's,^[.],,' | sort) \\
                    <(rpm -qp --dump $1 | awk '$5 !~ /^04/ { print $1 }' | sort) | grep '^[<>]'
                """,
                Packages.deb("node-deb").toString(),
                Packages.file(".rpm", "node-rpm").toString());

        assertThat(difference.out().lines())
                .containsExactlyInAnyOrder(
                        "> /usr/share/doc/craton-hsm-node/LICENSE",
                        "< /usr/share/doc/craton-hsm-node/changelog.gz",
                        "< /usr/share/lintian/overrides/craton-hsm-node");
    }

    private static String shell(RootFileSystem system, String script) {
        return system.shell("exec 2>&1; cd /root; export HOME=/root CRATON_NO_STARTUP_CACHE=1\n" + script)
                .succeeds()
                .out();
    }
}
