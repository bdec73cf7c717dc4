package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static io.craton.hsm.ops.cluster.ProgramHost.needsRoot;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.GuideSteps;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad;
import io.craton.hsm.ops.cluster.ProgramLoad.Outcome;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes nginx, a Java TLS server and an SSH CA through the renewal of a certificate and the rotation of their key, as
 * {@code docs/integrate} describes, and checks after each step what a client sees.
 */
@Tag("cluster")
@Tag("full")
@Timeout(300)
class RotationGuidesIT {
    private static final String RENEW = "Renew the certificate";
    private static final String ROTATE = "Rotate the key";
    private static final String AGENT = "Certify keys through the agent";

    private static final String NGINX_CERTIFICATE = "etc/nginx/www.pem";
    private static final String JAVA_CERTIFICATE = "www.pem";

    private static ProgramHost host;

    /** Must be accessible to the programs' user accounts. */
    @TempDir
    static Path root;

    @BeforeAll
    static void prepare() throws IOException {
        host = ProgramHost.prepared(TestCluster.shared().withOwnToken("rotation-guides"), root, "rotation-guides");
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        host.stop();
        host.grants().removeAll();
    }

    @Test
    void nginxRunsThroughRenewalAndRotation() throws IOException {
        needs("nginx", "curl");
        GuideServer nginx = GuideServer.nginx(host);
        Guide guide = nginx.guide().with("systemctl reload nginx", "kill -HUP $(cat run/nginx.pid)");
        awaitCheck(nginx);
        try (ProgramLoad load = new ProgramLoad("nginx", 1, () -> request(nginx))) {
            renewAndReload(nginx, guide.steps(RENEW));
            rotateAndReload(nginx, guide.steps(ROTATE));
            assertNoFailure(load);
        }
        GuideServer restarted = rotateAndRestart(nginx, nextRotation(guide).steps(ROTATE));

        guide.steps(RENEW).through("openssl req");
        assertEveryWorkerPresents(restart(restarted), certificate(NGINX_CERTIFICATE));
    }

    private static void renewAndReload(GuideServer nginx, GuideSteps steps) throws IOException {
        Certificate old = certificate(NGINX_CERTIFICATE);
        steps.through("openssl req");
        assertEveryWorkerPresents(nginx, old);

        reload(nginx, () -> steps.through("kill -HUP"));
        assertEveryWorkerPresents(nginx, renewed(old, NGINX_CERTIFICATE));
    }

    private static void rotateAndReload(GuideServer nginx, GuideSteps steps) throws IOException {
        Certificate old = certificate(NGINX_CERTIFICATE);
        steps.through("mv ");
        assertEveryWorkerPresents(nginx, old);

        reload(nginx, () -> steps.through("kill -HUP"));
        steps.through("key deactivate");
        assertEveryWorkerPresents(nginx, rotated(old, NGINX_CERTIFICATE));
    }

    /** Makes both mistakes that the guide warns of: a reload while the version is staged, and an early deactivation. */
    private static GuideServer rotateAndRestart(GuideServer nginx, GuideSteps steps) throws IOException {
        Certificate old = certificate(NGINX_CERTIFICATE);
        steps.through("openssl req");
        // The new workers look for their key when they first sign, which is after it was renamed.
        reload(nginx, () -> host.run("kill -HUP " + nginx.process().pid()));
        steps.through("mv ");
        assertEveryWorkerPresents(nginx, old);

        steps.through("kill -HUP");
        await().untilAsserted(() ->
                assertThat(root.resolve("var/log/nginx/error.log")).content().contains("key values mismatch"));
        assertEveryWorkerPresents(nginx, old);

        steps.through("key deactivate");
        assertHandshakeFails(nginx);
        GuideServer restarted = restart(nginx);
        assertEveryWorkerPresents(restarted, rotated(old, NGINX_CERTIFICATE));
        return restarted;
    }

    /** Waits until new workers have replaced all the old ones. */
    private static void reload(GuideServer nginx, ProgramLoad.Request signal) throws IOException {
        Set<String> old = workers(nginx);
        signal.send();
        await().untilAsserted(
                        () -> assertThat(workers(nginx)).hasSameSizeAs(old).doesNotContainAnyElementsOf(old));
    }

    private static Set<String> workers(GuideServer nginx) {
        return nginx.process().children().map(it -> String.valueOf(it.pid())).collect(Collectors.toSet());
    }

    private static void assertEveryWorkerPresents(GuideServer nginx, Certificate expected) {
        Set<String> silent = new HashSet<>(workers(nginx));
        // A worker is missed with a probability of 0.75 to the power of the number of requests.
        for (int i = 0; i < 100 && !silent.isEmpty(); i++) {
            String response = request(nginx);
            assertThat(parse(response)).isEqualTo(expected);
            silent.remove(find("by (\\d+)", response));
        }
        assertThat(silent).as("workers that did not answer").isEmpty();
    }

    @Test
    void javaRunsThroughRenewalAndRotation() throws IOException {
        needs("curl");
        GuideServer java = GuideServer.java(host);
        awaitCheck(java);
        try (ProgramLoad load = new ProgramLoad("Java", 1, () -> request(java))) {
            Certificate first = certificate(JAVA_CERTIFICATE);
            GuideSteps renewal = java.guide().steps(RENEW);
            renewal.through("key self-sign");
            assertThat(presented(java)).isEqualTo(first);
            reloadKeyStore(() -> renewal.through("touch reload"));
            assertThat(presented(java)).isEqualTo(renewed(first, JAVA_CERTIFICATE));

            Certificate old = certificate(JAVA_CERTIFICATE);
            GuideSteps steps = staged(java.guide());
            reloadKeyStore(() -> host.run("touch reload"));
            assertThat(presented(java)).isEqualTo(old);
            steps.through("rotation complete");
            assertThat(presented(java)).isEqualTo(old);
            reloadKeyStore(() -> steps.through("touch reload"));
            assertThat(presented(java)).isEqualTo(rotated(old, JAVA_CERTIFICATE));
            steps.through("key deactivate");
            assertThat(presented(java)).isEqualTo(certificate(JAVA_CERTIFICATE));
            assertNoFailure(load);
        }
        rotateAndRestart(java);
    }

    /** Deactivates the old version too early, and then restarts during the overlap of a further rotation. */
    private static void rotateAndRestart(GuideServer java) throws IOException {
        Guide guide = nextRotation(java.guide());
        GuideSteps early = staged(guide);
        early.through("rotation complete");
        early.skip("touch reload");
        early.through("key deactivate");
        assertHandshakeFails(java);
        reloadKeyStore(() -> host.run("touch reload"));
        Certificate old = certificate("www-next.pem");
        assertThat(presented(java)).isEqualTo(old);

        staged(guide).through("rotation complete");
        Certificate rotated = rotated(old, "www-next.pem");
        guide.steps(RENEW).through("key self-sign");
        assertThat(presented(java)).isEqualTo(old);
        assertThat(presented(restart(java))).isEqualTo(renewed(rotated, JAVA_CERTIFICATE));
    }

    /** The steps of Java's rotation, done until the staged version has a grant and a certificate. */
    private static GuideSteps staged(Guide guide) throws IOException {
        GuideSteps steps = guide.steps(ROTATE);
        steps.fillIn("NEW-ID", find("(\\p{XDigit}+) +staged", steps.through("key versions")));
        steps.through("key self-sign");
        return steps;
    }

    private static void reloadKeyStore(ProgramLoad.Request signal) throws IOException {
        signal.send();
        await().until(() -> !Files.exists(root.resolve("reload")));
    }

    @Test
    void sshCaRunsThroughRenewalAndRotation() throws IOException, InterruptedException {
        needs("ssh-agent", "sshd");
        needsRoot();
        ProgramHost packaged = host.withRealPaths();
        Guide guide = packaged.guide("openssh.md").with("ssh -o", "ssh -F ssh_config -o");
        GuideServer agent =
                GuideServer.started(guide, 0, () -> packaged.start("ssh-agent", "-D", "-a", root + "/agent"));
        GuideServer sshd = sshd(guide);
        host.grants().keepOnlyUse(guide);

        guide.with("-V +1w", "-V -2w:-1w").follow(RENEW);
        assertLoginFails(guide);
        guide.follow(RENEW);
        assertLogsInBy(guide, fingerprint("ssh-ca.pub"));
        rotateCa(guide);

        agent.restarted();
        GuideServer restarted = sshd.restarted();
        await().until(() -> Files.exists(root.resolve("agent")));
        guide.with("ssh-add -e", "# ssh-add -e").follow(AGENT);
        awaitCheck(restarted);
        assertLogsInBy(guide, fingerprint("ssh-ca.pub"));
    }

    /** Sets up the user and the CA, and starts a server in place of www.example.org. */
    private static GuideServer sshd(Guide guide) throws IOException {
        int port = FreePorts.take();
        Path installed = host.copy("/etc/ssh");
        Files.writeString(root.resolve("ask"), "#!/bin/sh\ncat " + root + "/etc/pin.line\n");
        Files.writeString(root.resolve("ssh_config"), """
                HostName 127.0.0.1
                Port %d
                BatchMode yes
                StrictHostKeyChecking no
                UserKnownHostsFile /dev/null
                """.formatted(port));
        host.run("chmod 700 ask; mkdir -p /run/sshd");
        await().until(() -> Files.exists(root.resolve("agent")));
        assertThat(guide.follow("Log in with a key of the token")).contains("ecdsa-sha2-nistp256");
        guide.follow("Certify keys of users");
        String command = "/usr/sbin/sshd -De -o PidFile=none -o ListenAddress=127.0.0.1:%d -f %s/sshd_config";
        GuideServer sshd = GuideServer.started(
                guide, port, () -> host.start(command.formatted(port, installed).split(" ")));
        awaitCheck(sshd);
        return sshd;
    }

    /** Neither the agent nor the server is restarted or reloaded. */
    private static void rotateCa(Guide guide) throws IOException {
        String old = fingerprint("ssh-ca.pub");
        Guide sameAgent = guide.with("ssh-add ", "# ssh-add ");
        guide.follow(AGENT);
        GuideSteps steps = guide.steps(ROTATE);
        steps.through("rotation complete");
        assertLogsInBy(guide, old);
        guide.follow(RENEW);
        assertLogsInBy(guide, old);
        sameAgent.follow(AGENT);
        assertLogsInBy(guide, old);
        host.run("cp ssh-ca.pub old-ca.pub; cp alice-cert.pub old-cert.pub");

        steps.through("mv ");
        String current = fingerprint("ssh-ca.pub");
        assertThat(current).isNotEqualTo(old);
        guide.follow(RENEW);
        assertLogsInBy(guide, current);
        assertThatThrownBy(() -> sameAgent.follow(AGENT)).hasMessageContaining("not found in agent");
        guide.follow(AGENT);
        assertLogsInBy(guide, current);

        steps.through("key deactivate");
        assertThatThrownBy(() -> guide.with("-s ssh-ca.pub", "-s old-ca.pub").follow(RENEW))
                .hasMessageContaining("Couldn't certify");
        assertThatThrownBy(
                        () -> sameAgent.with("-s ssh-ca.pub", "-s old-ca.pub").follow(AGENT))
                .hasMessageContaining("Couldn't certify");
        host.run("cp old-cert.pub alice-cert.pub");
        assertLogsInBy(guide, old);
        steps.through("install ");
        assertLoginFails(guide);
        sameAgent.follow(AGENT);
        assertLogsInBy(guide, current);
    }

    private static String fingerprint(String file) {
        return find("(SHA256:\\S+)", host.run("ssh-keygen -lf " + file));
    }

    private static void assertLogsInBy(Guide guide, String authority) throws IOException {
        assertThat(host.run("ssh-keygen -Lf alice-cert.pub")).contains("Signing CA: ECDSA " + authority);
        assertThat(guide.follow(CHECK)).contains("logged in");
    }

    private static void assertLoginFails(Guide guide) {
        assertThatThrownBy(() -> guide.follow(CHECK)).hasMessageContaining("Permission denied");
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(ProgramHost.DEADLINE);
    }

    private static void awaitCheck(GuideServer server) {
        await().untilAsserted(() -> server.guide().follow(CHECK));
    }

    private static GuideServer restart(GuideServer server) throws IOException {
        GuideServer restarted = server.restarted();
        awaitCheck(restarted);
        return restarted;
    }

    /** The guide for the rotation from version 2 to version 3. */
    private static Guide nextRotation(Guide guide) {
        return new Guide(guide.host(), guide.text().replace(".v2", ".v3").replace(".v1", ".v2"));
    }

    private static void assertNoFailure(ProgramLoad load) {
        assertThat(List.copyOf(load.outcomes())).isNotEmpty().noneMatch(Outcome::failed);
    }

    /** The response on a new connection, and then the certificate. curl checks the handshake's signature even with -k. */
    private static String request(GuideServer server) {
        return host.run("curl -sSfk -w '%{certs}' https://127.0.0.1:" + server.port());
    }

    private static Certificate presented(GuideServer server) {
        return parse(request(server));
    }

    private static void assertHandshakeFails(GuideServer server) {
        assertThatThrownBy(() -> request(server)).hasMessageContaining("curl: (35)");
    }

    /** The certificate in a file, which must be a new one for the same key. */
    private static Certificate renewed(Certificate old, String file) throws IOException {
        Certificate renewed = certificate(file);
        assertThat(renewed).isNotEqualTo(old);
        assertThat(renewed.getPublicKey()).isEqualTo(old.getPublicKey());
        return renewed;
    }

    /** The certificate in a file, which must be for another key. */
    private static Certificate rotated(Certificate old, String file) throws IOException {
        Certificate rotated = certificate(file);
        assertThat(rotated.getPublicKey()).isNotEqualTo(old.getPublicKey());
        return rotated;
    }

    private static Certificate certificate(String file) throws IOException {
        return parse(Files.readString(root.resolve(file)));
    }

    private static Certificate parse(String text) {
        byte[] pem = find("(?s)(-----BEGIN CERTIFICATE.*?END CERTIFICATE-----)", text)
                .getBytes(US_ASCII);
        try {
            return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
        } catch (CertificateException e) {
            throw new AssertionError(text, e);
        }
    }

    private static String find(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .toList()
                .getFirst()
                .group(1);
    }
}
