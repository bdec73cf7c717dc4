package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs firmware and apps as {@code docs/integrate/firmware.md} describes, with a grant that only allows use. */
@Tag("cluster")
@Tag("full")
class FirmwareGuideIT {
    /** Creates the directory that RAUC signs. */
    static final String UPDATE = """
            mkdir update
            head -c 20000 /dev/urandom >update/root.img
            printf '[update]\\ncompatible=board\\n[image.rootfs]\\nfilename=root.img\\n' >update/manifest.raucm
            """;

    private static ProgramHost host;
    private static Guide guide;

    @TempDir
    static Path root;

    @BeforeAll
    static void prepare() throws IOException {
        host = ProgramHost.prepared(TestCluster.shared().withOwnToken("firmware"), root, "firmware");
        guide = host.guide("firmware.md");
        guide.follow(SET_UP);
        host.grants().keepOnlyUse(guide);
    }

    @Test
    void raucSignsABundle() throws IOException {
        needs("rauc", "mksquashfs");
        host.run(UPDATE);
        assertThat(guide.follow("RAUC")).contains("Verified detached signature by 'CN = Release'");
    }

    /** Debian lacks fit_check_sign, so OpenSSL verifies the signature. That of an image covers only its data. */
    @Test
    void mkimageSignsAFitImage() throws IOException {
        needs("mkimage", "dtc", "fdtget");
        Files.writeString(root.resolve("image.its"), """
                /dts-v1/;
                / {
                    description = "a board";
                    images { kernel {
                        data = /incbin/("kernel.bin");
                        type = "kernel"; arch = "arm"; os = "linux"; compression = "none"; load = <0>; entry = <0>;
                        signature { algo = "sha256,rsa2048"; key-name-hint = "release"; };
                    }; };
                    configurations { default = "board"; board { kernel = "kernel"; }; };
                };
                """);
        host.run("echo the kernel >kernel.bin; echo '/dts-v1/; / {};' | dtc -p 2000 -o u-boot.dtb");
        guide.follow("U-Boot");
        assertThat(host.run("""
                printf "$(printf '\\\\%03o' $(fdtget -t bu image.fit /images/kernel/signature value))" >kernel.sig
                openssl x509 -in release.pem -pubkey -noout >release.pub
                openssl dgst -sha256 -verify release.pub -signature kernel.sig kernel.bin
                fdtget u-boot.dtb /signature/key-release required
                """)).contains("Verified OK", "image");
    }

    @Test
    void apksignerSignsAnApp() throws IOException {
        needs("apksigner");
        Files.write(root.resolve("AndroidManifest.xml"), manifest());
        host.run("jar cfM app.apk AndroidManifest.xml");
        assertThat(guide.follow("Android")).contains("Signer #1 certificate DN: CN=Release");
    }

    /** {@code <manifest><uses-sdk minSdkVersion="24"/>} in Android's binary XML, as chunks of little-endian numbers. */
    static byte[] manifest() {
        int none = -1;
        ByteBuffer xml = ByteBuffer.allocate(180).order(ByteOrder.LITTLE_ENDIAN);
        // The document, and its pool of three strings in UTF-8.
        List.of(0x8_0003, 180, 0x1c_0001, 68, 3, 0, 0x100, 40, 0, 0, 4, 15).forEach(xml::putInt);
        xml.put("\1\1m\0\10\10manifest\0\10\10uses-sdk\0\0\0".getBytes(StandardCharsets.US_ASCII));
        // The first string stands for the attribute minSdkVersion.
        List.of(0x8_0180, 12, 0x0101_020c).forEach(xml::putInt);
        List.of(0x10_0102, 36, 1, none, none, 1, 0x14_0014, 0, 0).forEach(xml::putInt);
        List.of(0x10_0102, 56, 1, none, none, 2, 0x14_0014, 1, 0).forEach(xml::putInt);
        List.of(none, 0, none, 0x1000_0008, 24).forEach(xml::putInt);
        return xml.array();
    }

    @Test
    void pesignSignsABootLoader() throws IOException {
        needs("pesign", "certutil", "objcopy", "python3", "osslsigncode");
        host.run("""
                echo 'int start(void) { return 0; }' >loader.c
                gcc -nostdlib -shared -Wl,-e,start -o loader.so loader.c
                objcopy -j .text -j .dynamic -j .dynsym -S -O efi-app-x86_64 loader.so loader.efi
                """);
        // pesign reads the PIN only from a terminal.
        Files.writeString(root.resolve("terminal.py"), """
                import os, pty, sys
                def answer(terminal):
                    said = os.read(terminal, 4096)
                    if said.rstrip().endswith(b":"):
                        os.write(terminal, open("etc/pin.line", "rb").read())
                    return said
                os.dup2(os.pipe()[0], 0)
                sys.exit(pty.spawn(sys.argv[1:], answer) != 0)
                """);
        assertThat(guide.with("pesign --sign", "python3 terminal.py pesign --sign")
                        .follow("UEFI Secure Boot"))
                .contains("common name is Release");
        assertThat(host.run("osslsigncode verify -CAfile release.pem -in loader-signed.efi"))
                .contains("Signature verification: ok");
    }
}
