package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** Sets up the real KMIP clients as their guides show, like {@link KmsGuides}. Not thread-safe. */
final class KmipGuides {
    private static final Pattern MONGODB_JAR = Pattern.compile("(mongodb-|bson-|jna-\\d).*");
    private static final Pattern BROKEN_CONNECTION = Pattern.compile(
            "EOFError|ConnectionResetError|BrokenPipeError|SocketException|EOFException|end of stream|terminated the handshake"
                    // MongoDB's driver takes the -1 at the end of a stream for a length.
                    + "|ByteBuffer.wrap\\S+\\s+at \\S+Crypt.decryptKey");

    private final TestCluster cluster;
    private final KmsGuides guides;
    private int proxyPort;
    private int mongoPort;

    KmipGuides(TestCluster cluster, KmsGuides guides) {
        this.cluster = cluster;
        this.guides = guides;
    }

    Request pyKmip() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/kmip")), "python3-pykmip is not installed");
        ProgramHost host = guides.host("pykmip");
        Guide guide = Guide.read(host, "kmip.md");
        String launcher = "CRATON_NO_BUILD=1 CRATON_HOME=" + cluster.home() + " " + Repository.resolve("bin/craton");
        assertThat(guide.with("craton-hsm demo", launcher).follow("Try it")).contains("has 32 bytes");
        host.grants().register(guide);
        guide.follow(Guide.SET_UP);
        host.run("sed -i s/^port=.*/port=" + proxyPort() + "/ etc/kmip/pykmip.conf");
        String lives = "/usr/bin/python3 " + Repository.resolve("ops/system-tests/src/test/resources/kmip-lives.py")
                + " etc/kmip/pykmip.conf etc/kmip/client.pem";
        return reconnectingOnce(() -> {
            KmsGuides.check(guide, "key of 32 bytes").send();
            assertThat(host.run(lives)).contains("KMIP_1_2 passed", "KMIP_1_4 passed", "KMIP_2_0 passed");
        });
    }

    Request mongoDb(boolean isDelegated) throws IOException {
        String profile = isDelegated ? "mongodb-delegated" : "mongodb";
        ProgramHost host = guides.host(profile);
        Guide guide = Guide.read(host, "mongodb.md")
                .with("27017", mongoPort())
                .with("kms.example.org:5696", "127.0.0.1:" + proxyPort())
                .with("--for mongodb-delegated", "--for " + profile)
                .with("delegated: true", "delegated: " + isDelegated)
                .with("shop", profile);
        KmsGuides.linkJars(
                host,
                jar -> MONGODB_JAR.matcher(String.valueOf(jar.getFileName())).matches());
        host.grants().register(guide);
        guide.follow(Guide.SET_UP);
        return reconnectingOnce(KmsGuides.check(guide, "decrypted: order 1001"));
    }

    /** TLS ends at the nodes, so HAProxy cannot hide that one of them dies. */
    private static Request reconnectingOnce(Request check) {
        AtomicBoolean hasBroken = new AtomicBoolean();
        return () -> {
            try {
                check.send();
            } catch (AssertionError e) {
                if (!BROKEN_CONNECTION.matcher(e.toString()).find() || hasBroken.getAndSet(true)) {
                    throw e;
                }
                check.send();
            }
        };
    }

    private int proxyPort() throws IOException {
        if (proxyPort == 0) {
            proxyPort = FreePorts.take();
            ProgramHost host = guides.host("kmip-haproxy");
            host.run("install -D " + cluster.caFile() + " etc/craton-hsm/ca.pem");
            Guide guide = Guide.read(host, "kmip.md").with("bind :5696", "bind 127.0.0.1:" + proxyPort);
            for (int i = 1; i <= 3; i++) {
                guide = guide.with("192.0.2.1" + i + ":5696", "127.0.0.1:" + cluster.kmipPort("n" + i))
                        .with("port 7110 verifyhost n" + i, "port " + cluster.kmsPort("n" + i) + " verifyhost n" + i);
            }
            guide.follow("When a node fails");
            serve(host, proxyPort, "haproxy -db -f etc/haproxy/haproxy.cfg");
        }
        return proxyPort;
    }

    private int mongoPort() throws IOException {
        Path program = CondaProgram.MONGOD.path();
        if (mongoPort == 0) {
            mongoPort = FreePorts.take();
            serve(
                    guides.host("mongod"),
                    mongoPort,
                    program + " --dbpath . --nounixsocket --wiredTigerCacheSizeGB 0.26 --port " + mongoPort);
        }
        return mongoPort;
    }

    private static void serve(ProgramHost host, int port, String command) throws IOException {
        KmsGuides.awaitServer(
                host,
                host.start("bash", "-c", "exec " + command),
                () -> host.run("exec 3<>/dev/tcp/127.0.0.1/" + port));
    }
}
