package io.craton.hsm.ops.setup.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Pem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The steps of the machine that joins. Each makes one attempt, and returns why it has to be repeated, or nothing if it
 * is done. A refusal is a {@link SetupException}. Not thread-safe.
 */
public final class Joiner {
    private final Installation installation;
    private final JoinClient client;
    private final JoinToken token;
    private final KeyPair keys;
    private boolean hasAnswered;

    /** Creates the node's key, or continues with that of an interrupted join. The token gets bound to this key. */
    public Joiner(Installation installation, InetSocketAddress listener, JoinToken token) {
        this.installation = installation;
        this.client = new JoinClient(listener, token);
        this.token = token;
        if (!Files.exists(keyFile(installation))) {
            KeyPair created = Pem.newKeyPair();
            Base64.Encoder base64 = Base64.getEncoder();
            SafeFiles.directory(installation.configuration(), FileAccess.PUBLIC);
            SafeFiles.write(
                    keyFile(installation),
                    base64.encodeToString(created.getPublic().getEncoded()) + "\n"
                            + base64.encodeToString(created.getPrivate().getEncoded()) + "\n",
                    FileAccess.PRIVATE);
        }
        this.keys = readKeys(keyFile(installation));
    }

    /** Whether the configured node comes from a join that has not finished. A refused join also leaves its key. */
    public static boolean isUnfinished(Installation installation) {
        Path certificate = NodeFile.CERTIFICATE.in(installation.configuration());
        return Files.exists(keyFile(installation))
                && readKeys(keyFile(installation))
                        .getPublic()
                        .equals(PemFiles.certificates(certificate).getFirst().getPublicKey());
    }

    private static Path keyFile(Installation installation) {
        return installation.configuration().resolve("unfinished-join.key");
    }

    private static KeyPair readKeys(Path file) {
        List<String> lines = SafeFiles.readText(file).lines().toList();
        try {
            KeyFactory factory = KeyFactory.getInstance("EC");
            Base64.Decoder base64 = Base64.getDecoder();
            return new KeyPair(
                    factory.generatePublic(new X509EncodedKeySpec(base64.decode(lines.get(0)))),
                    factory.generatePrivate(new PKCS8EncodedKeySpec(base64.decode(lines.get(1)))));
        } catch (GeneralSecurityException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new SetupException(file + " is damaged; delete it, and join with a new token", e);
        }
    }

    /**
     * Gets the node's files and installs them.
     *
     * @param name empty to let the cluster choose
     * @param adjustment is applied to the files before they are installed
     */
    public Optional<String> install(String name, String host, UnaryOperator<Map<NodeFile, byte[]>> adjustment) {
        JoinReply reply = send(JoinRequest.Step.FILES, name, host);
        if (!(reply instanceof JoinReply.Files(Map<NodeFile, byte[]> received))) {
            return obstacle(reply);
        }
        Map<NodeFile, byte[]> files = new EnumMap<>(NodeFile.class);
        files.putAll(received);
        files.put(NodeFile.PRIVATE_KEY, Pem.of(keys.getPrivate()));
        if (files.size() != NodeFile.values().length) {
            throw new SetupException("files are missing; install the same version of Craton HSM on both machines");
        }
        NodeConf conf = NodeConf.parse(new String(Objects.requireNonNull(files.get(NodeFile.CONFIGURATION)), UTF_8));
        files.put(NodeFile.CONFIGURATION, conf.at(installation).text().getBytes(UTF_8));
        installation.install(adjustment.apply(files), false);
        return Optional.empty();
    }

    /** Asks the cluster to add the node, which must be running. */
    public Optional<String> add() {
        JoinReply reply = send(JoinRequest.Step.ADD, "", "");
        return reply instanceof JoinReply.Added ? Optional.empty() : obstacle(reply);
    }

    public void finish() {
        SafeFiles.delete(keyFile(installation));
    }

    private static Optional<String> obstacle(JoinReply reply) {
        return switch (reply) {
            case JoinReply.Wait(String reason) -> Optional.of(reason);
            case JoinReply.Refused(String reason) -> throw new SetupException(reason);
            case JoinReply.Files _, JoinReply.Added _ ->
                throw new SetupException("the join listener sent an unexpected reply");
        };
    }

    private JoinReply send(JoinRequest.Step step, String name, String host) {
        try {
            JoinReply reply = client.send(
                    new JoinRequest(step, token, name, host, BuildLevel.get(), keys.getPublic()), keys.getPrivate());
            hasAnswered = true;
            return reply;
        } catch (IOException e) {
            boolean unreachable = e instanceof ConnectException
                    || e instanceof NoRouteToHostException
                    || e instanceof SocketTimeoutException;
            if (unreachable && !hasAnswered) {
                String reason = "cannot connect to " + client + " (" + e.getMessage() + "); the port is open only while"
                        + " a join token is: check \"craton-hsm join-token list\" on that machine, and its firewall";
                if (step == JoinRequest.Step.FILES) {
                    throw new SetupException(reason, e);
                }
                // An earlier attempt may have used up the last token.
                return new JoinReply.Wait(reason
                        + ". If the token is \"used\", the node is catching up. If it has expired, use a new one");
            }
            return new JoinReply.Wait("no answer from " + client + " (" + e.getMessage() + ")");
        }
    }
}
