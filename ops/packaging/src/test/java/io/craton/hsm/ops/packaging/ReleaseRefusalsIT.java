package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code bin/package} checks before it builds anything. Needs Debian's package mirror. */
@Tag("long")
class ReleaseRefusalsIT {
    @TempDir
    Path directory;

    @BeforeEach
    void needsDebian() {
        Packages.assumePrograms("gpg", "apt-get");
    }

    @Test
    void buildsAnUnsignedReleaseOnlyOnRequest() {
        assertThat(refusal("GNUPGHOME", directory, "--version", "1.0.0"))
                .contains("no secret key Craton HSM releases", "--unsigned");
        assertThat(Result.of(Packages.command(directory, List.of("--version", "1.0.0", "--unsigned", "helm")))
                        .succeeds()
                        .err())
                .contains("not signed");
    }

    @Test
    void usesTheNewestOpenSslWhicheverIsInstalled() {
        Result.of(Packages.command(directory, List.of("client-deb"))).succeeds();

        Result.of("bash", "-euxc", """
                used=$(dpkg-deb --field "$0"/*.deb Static-Built-Using | sed 's/.*= \\(.*\\))/\\1/')
                for known in $(apt-cache show libssl-dev | sed -n 's/^Version: //p'); do
                    dpkg --compare-versions "$used" ge "$known"
                done
                """, directory.toString()).succeeds();
    }

    @Test
    void doesNotRelyOnPackageListsThatItCannotRefresh() throws IOException {
        Path offline = Files.writeString(
                directory.resolve("apt.conf"),
                "Dir::Bin::Methods::http \"/bin/false\"; Dir::Bin::Methods::https \"/bin/false\";\n");

        assertThat(refusal("APT_CONFIG", offline, "image"))
                .contains("cannot find out whether OpenSSL has pending fixes");
    }

    private String refusal(String variable, Path value, String... arguments) {
        Path output = directory.resolve("output");
        ProcessBuilder builder = Packages.command(output, List.of(arguments));
        builder.environment().put(variable, value.toString());
        String message = Result.of(builder).fails(1).err();
        assertThat(output).doesNotExist();
        return message;
    }
}
