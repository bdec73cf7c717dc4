package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static io.craton.hsm.ops.cluster.ProgramHost.needsRoot;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests Debian's packages of third-party programs with the token, set up as in {@code docs/integrate} and run under
 * their usual accounts. Programs that are not installed are skipped. {@link RotationGuidesIT} covers nginx and
 * OpenSSH.
 */
@Tag("cluster")
@Tag("full")
class GuidesIT {
    /** Creates {@code program.exe}. */
    static final String WINDOWS_PROGRAM = """
            echo 'int start(void) { return 0; }' >program.c
            gcc -nostdlib -shared -Wl,-e,start -o program.so program.c
            objcopy -j .text -j .dynamic -j .dynsym -O efi-app-x86_64 program.so program.exe
            """;

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static TestCluster cluster;
    private static ProgramHost host;

    /** Must be accessible to the programs' user accounts. */
    @TempDir
    static Path root;

    @BeforeAll
    static void prepare() throws IOException {
        cluster = TestCluster.shared().withOwnToken("guides");
        host = ProgramHost.prepared(cluster, root, "guides");
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        host.stop();
        host.grants().removeAll();
    }

    private static Guide guide(String page) throws IOException {
        return host.guide(page);
    }

    /** No argument of the command may contain a space. */
    private static void startServer(String command) throws IOException {
        host.start(command.split(" "));
    }

    /** Repeats the page's check until the server gives the expected response. */
    private static void awaitCheck(Guide guide, String answer) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(guide.follow(CHECK)).contains(answer));
    }

    @Test
    void opensslCreatesRequestsAndSignaturesWithItsOnlyKey() throws IOException {
        Guide guide = guide("openssl.md");
        guide.follow(SET_UP);
        host.grants().keepOnlyUse(guide);
        guide.follow("Use a key");
        assertThat(guide.follow(CHECK)).contains("verify OK", "Verified OK");
        assertThat(Guide.read(host, "pkcs11.md").follow("Check the connection")).contains(cluster.token());
        // The token also has the keys of the other guides.
        String tool = "pkcs11-tool --module " + cluster.module() + " --login --pin $(cat etc/craton-hsm/user.pin) ";
        assertThat(host.run(tool + "--list-objects").lines().filter(line -> line.contains("label:")))
                .hasSize(2)
                .allMatch(line -> line.endsWith(" signer"));
        assertThat(host.run("""
                cp etc/craton-hsm/client.conf etc/craton-hsm/logging.conf
                echo 'log = stderr' >>etc/craton-hsm/logging.conf
                ! CRATON_HSM_CONFIG=$PWD/etc/craton-hsm/logging.conf %s --delete-object --type privkey --id 04 2>&1
                """.formatted(tool))).contains("access denied: destroy-not-granted");
    }

    @ParameterizedTest
    @ValueSource(ints = {6144, 8192})
    @Tag("long")
    void opensslSignsWithALargeKey(int bits) throws IOException {
        Guide guide = host.granted(Guide.read(host, "openssl.md").with("signer", "large" + bits))
                .with("rsa:2048", "rsa:" + bits)
                .with("--id 04", "--id " + bits);
        guide.follow(SET_UP, Duration.ofMinutes(10));
        guide.follow("Use a key");
        assertThat(guide.follow(CHECK)).contains("verify OK", "Verified OK");
        assertThat(host.root().resolve("document.sig")).hasSize(bits / Byte.SIZE);
    }

    @Test
    void javaSignsJarsAndServesTls() throws IOException {
        GuideServer java = GuideServer.java(host);
        host.run("echo text >entry; jar cf program.jar entry");
        assertThat(java.guide().follow("Sign a jar")).contains("jar verified");
        awaitCheck(java.guide(), "served with a key of the token");
    }

    @Test
    void nssGeneratesAndImportsKeys() throws IOException {
        needs("certutil", "modutil", "pk12util");
        Guide guide = guide("nss.md");
        guide.follow(SET_UP);
        guide.follow("Make a key and a certificate");
        host.run("""
                openssl req -x509 -newkey rsa:2048 -nodes -keyout file.key -out file.pem -subj /CN=bob
                echo secret >p12.password
                openssl pkcs12 -export -in file.pem -inkey file.key -name bob -passout file:p12.password -out alice.p12
                """);
        guide.follow("Bring in a key from a PKCS#12 file");
        assertThat(guide.follow(CHECK)).contains(cluster.token() + ":alice", cluster.token() + ":bob");
    }

    @Test
    @Tag("long")
    void apacheServesTls() throws IOException {
        needs("apache2ctl", "curl");
        int port = FreePorts.take();
        Path installed = host.copy("/etc/apache2");
        host.run("mkdir -p var/run var/lock var/log/apache2 var/www/html; echo the page >var/www/html/index.html");
        Files.writeString(installed.resolve("ports.conf"), "Listen " + port + "\n");
        Guide guide = guide("apache.md").with("443", port);
        guide.follow(SET_UP);
        startServer("/usr/sbin/apache2ctl -D FOREGROUND");
        awaitCheck(guide, "the page");
    }

    @Test
    @Tag("long")
    void stunnelServesTls() throws IOException {
        needs("stunnel4");
        needsRoot();
        try (MailServer mail = new MailServer()) {
            awaitCheck(GuideServer.stunnel(host, mail.port()).guide(), "Verification: OK");
        }
    }

    @Test
    @Tag("long")
    void gnutlsServesTls() throws IOException, InterruptedException {
        Guide guide = host.withRealPaths().guide("gnutls.md").with("5556", FreePorts.take());
        guide.follow(SET_UP);
        guide.start("Serve TLS");
        awaitCheck(guide, "Handshake was completed");
    }

    @Test
    @Tag("long")
    void curlShowsACertificate() throws IOException {
        needs("curl");
        int port = FreePorts.take();
        host.run("openssl req -x509 -newkey rsa:2048 -nodes -keyout api.key -out authority.pem -subj /CN=localhost"
                + " -addext subjectAltName=DNS:localhost");
        Guide guide = guide("curl.md").with("api.example.org", "localhost:" + port);
        guide.follow(SET_UP);
        startServer("openssl s_server -cert authority.pem -key api.key -www -Verify 1 -accept " + port);
        awaitCheck(guide, "Client certificate");
    }

    @Test
    @Tag("long")
    void osslsigncodeSignsAProgram() throws IOException {
        needs("osslsigncode", "objcopy");
        host.run(WINDOWS_PROGRAM);
        Guide guide = guide("osslsigncode.md");
        guide.follow(SET_UP);
        guide.follow("Sign a program");
        assertThat(guide.follow(CHECK)).contains("Signature verification: ok");
    }

    @Test
    @Tag("long")
    void knotSignsAZone() throws IOException {
        needs("knotd", "kdig");
        needsRoot();
        Guide guide = GuideServer.knot(host).guide();
        awaitCheck(guide, "RRSIG");
        guide.follow("Change the zone");
        assertThat(guide.with("example.org SOA", "www.example.org A").follow(CHECK))
                .contains("192.0.2.2", "RRSIG");
    }

    @Test
    @Tag("long")
    void powerdnsSignsAnswers() throws IOException, InterruptedException {
        needs("pdns_server", "kdig");
        needsRoot();
        int port = FreePorts.take();
        String configuration = host.copy("/etc/powerdns").toString();
        host.copy("/var/lib/powerdns");
        GuideServer.prepareZone(host, "pdns", "run/pdns", "var/lib/powerdns");
        Files.writeString(
                Path.of(configuration, "named.conf"),
                "zone \"example.org\" { type master; file \"" + root + "/var/lib/powerdns/example.org.zone\"; };\n",
                StandardOpenOption.APPEND);
        ProgramHost packaged = host.withRealPaths();
        Guide guide = packaged.guide("dnssec.md#powerdns")
                .with("-- pdnsutil", "-- pdnsutil --config-dir=" + configuration)
                .with("@127.0.0.1", "@127.0.0.1 -p " + port);
        assertThat(guide.follow(SET_UP)).contains("DS = example.org.");
        packaged.start(
                "sh",
                "-c",
                "exec runuser -u pdns -- /usr/sbin/pdns_server --guardian=no --daemon=no"
                        + " --disable-syslog --write-pid=no"
                        + " --config-dir=" + configuration + " --socket-dir=" + root + "/run/pdns"
                        + " --local-address=127.0.0.1 --local-port=" + port);
        awaitCheck(guide, "RRSIG");
    }

    @Test
    @Tag("long")
    void opendnssecCreatesKeysAndSigns() throws IOException {
        needs("ods-hsmutil");
        needsRoot();
        Path installed = host.copy("/etc/opendnssec");
        Guide guide = guide("dnssec.md#opendnssec")
                .with("-- ods-hsmutil", "-- ods-hsmutil -c " + installed + "/conf.xml")
                .with(
                        "runuser -u opendnssec -- ods-hsmspeed",
                        "CRATON_HSM_CONFIG=" + cluster.clientConfiguration("n3") + " ods-hsmspeed -c " + installed
                                + "/conf.xml");
        guide.follow(SET_UP);
        assertThat(guide.follow(CHECK)).contains("ECDSA/256");
        cluster.changePolicy("--add-exemption sha1-signing");
        try {
            assertThat(guide.follow("Measure the speed")).contains("2 threads, 20 signatures per thread");
        } finally {
            cluster.changePolicy("--remove-exemption sha1-signing");
        }
    }

    @Test
    @Tag("long")
    void strongswanIssuesCertificates() throws IOException {
        needs("pki");
        host.run("cp -a /etc/strongswan.conf /etc/strongswan.d etc/");
        Guide guide = guide("vpn.md#strongswan");
        guide.follow(SET_UP);
        assertThat(guide.follow(CHECK)).contains("certificate trusted");
    }

    @Test
    @Tag("long")
    void openvpnConnectsWithAKeyOfTheToken() throws IOException {
        needs("openvpn");
        List<Integer> ports = List.of(FreePorts.take(), FreePorts.take());
        host.run("""
                openssl req -x509 -newkey rsa:2048 -nodes -keyout vpn-ca.key -out vpn-ca.pem -subj /CN=authority
                openssl req -newkey rsa:2048 -nodes -keyout vpn.key -out vpn.csr -subj /CN=server
                openssl x509 -req -days 2 -in vpn.csr -CA vpn-ca.pem -CAkey vpn-ca.key -out vpn.pem
                """);
        Guide guide = guide("vpn.md#openvpn").with("7505", FreePorts.take());
        guide.follow("Make a key and a request");
        host.run("openssl x509 -req -days 2 -in openvpn.csr -CA vpn-ca.pem -CAkey vpn-ca.key -out openvpn.pem");
        Matcher id = Pattern.compile("Serialized id: *(\\S+/0C)")
                .matcher(guide.follow("Put the certificate beside the key"));
        assertThat(id.find()).isTrue();
        guide.with("SERIALIZED-ID", id.group(1)).follow("Configure OpenVPN");
        startVpn(ports, "--tls-server --dh none --cert vpn.pem --key vpn.key");
        startVpn(ports.reversed(), "--tls-client --config etc/openvpn/craton-hsm.conf");
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(guide.follow("Give it the PIN")).contains("SUCCESS"));
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> Files.readString(host.log()).split("Initialization Sequence Completed", -1).length == 3);
    }

    /** Starts one end of a tunnel that carries no traffic. */
    private static void startVpn(List<Integer> ports, String options) throws IOException {
        startServer("/usr/sbin/openvpn --dev null --ca vpn-ca.pem --remote 127.0.0.1 --lport " + ports.getFirst()
                + " --rport " + ports.getLast() + " " + options);
    }

    @Test
    @Tag("long")
    void wpaSupplicantLogsInToANetwork() throws IOException, InterruptedException {
        needs("wpa_supplicant", "hostapd");
        needsRoot();
        ProgramHost packaged = host.withRealPaths();
        Guide guide = packaged.guide("vpn.md#wpa_supplicant");
        guide.follow("Make a key and a request");
        host.run("""
                new="openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
                sign="openssl x509 -req -days 2 -CA network-ca.pem -CAkey network-ca.key"
                $new -x509 -keyout network-ca.key -out network-ca.pem -subj /CN=authority
                $new -keyout radius.key -subj /CN=radius.example.org | $sign -out radius.pem
                $sign -in network.csr -out network.pem
                echo '* TLS' >eap.users
                printf '%s\\n' interface=switch driver=wired ieee8021x=1 eap_server=1 eap_user_file=eap.users \\
                    ca_cert=network-ca.pem server_cert=radius.pem private_key=radius.key >hostapd.conf
                mkdir -p etc/wpa_supplicant run
                """);
        guide.follow(SET_UP);
        // The network has only the two ends of a cable, so the module uses the nodes' Unix sockets.
        packaged.start(
                "unshare",
                "--net",
                "sh",
                "-ec",
                """
                ip link add eth0 type veth peer name switch
                ip link set eth0 up
                ip link set switch up
                hostapd hostapd.conf &
                export CRATON_HSM_CONFIG=$0
                exec wpa_supplicant -c etc/wpa_supplicant/wpa_supplicant-wired-eth0.conf -Dwired -ieth0
                """,
                cluster.home().resolve("client.conf").toString());
        awaitCheck(guide, "suppPortStatus=Authorized");
        assertThat(guide.follow(CHECK)).contains("EAP state=SUCCESS", "selectedMethod=13 (EAP-TLS)");
    }

    @Test
    @Tag("long")
    void pythonSignsAndDecrypts() throws IOException {
        ProgramHost.needsPyKcs11();
        Guide guide = guide("pykcs11.md");
        guide.follow("Write a program");
        assertThat(guide.follow(CHECK)).contains("verified: True", "decrypted: b'text'", "keys: 2");
        guide.follow("List the mechanisms");
        assertThat(host.run("/usr/bin/python3 mechanisms.py")).contains("CKM_AES_GCM", "CKM_0x1D");
    }
}
