package io.craton.hsm.kubernetes;

import java.nio.file.Path;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that have a credential of their own. */
final class ApplicationOptions {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
            names = "--token",
            required = true,
            paramLabel = "LABEL",
            defaultValue = "${env:CRATON_TOKEN}",
            description = "The token that holds the key (CRATON_TOKEN).")
    private String token = "";

    @Option(
            names = "--api-token-file",
            paramLabel = "FILE",
            defaultValue = "${env:CRATON_API_TOKEN_FILE}",
            description = "The application's API token (CRATON_API_TOKEN_FILE).")
    private @Nullable Path apiToken;

    @Option(
            names = "--state-directory",
            paramLabel = "DIRECTORY",
            defaultValue = "${env:STATE_DIRECTORY}",
            description = "Where to save the API token after renewal (STATE_DIRECTORY). Default: next to the original.")
    private @Nullable Path state;

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            defaultValue = "${env:CRATON_CLIENT_CERTIFICATE}",
            description = "A client certificate, instead of an API token (CRATON_CLIENT_CERTIFICATE).")
    private @Nullable Path certificate;

    @Option(
            names = "--private-key",
            paramLabel = "FILE",
            defaultValue = "${env:CRATON_CLIENT_KEY}",
            description = "The private key of that certificate (CRATON_CLIENT_KEY).")
    private @Nullable Path privateKey;

    /** Checks the files, but does not need the cluster. An API token is renewed from now on. */
    RemoteKey key(String name) throws SSLException {
        if (apiToken != null && certificate == null && privateKey == null) {
            ApiTokenFile file = new ApiTokenFile(
                    apiToken, state == null ? apiToken.toAbsolutePath().resolveSibling("") : state);
            file.requireValid();
            ClusterClient client = cluster.client(null);
            Thread.ofPlatform().daemon().name("api-token-renewal").start(new ApiTokenRenewal(file, client)::run);
            return new RemoteKey(client, file, token, name);
        }
        if (apiToken == null && certificate != null && privateKey != null) {
            return new RemoteKey(
                    cluster.client(new NodeChannels.Identity(certificate, privateKey)), () -> "", token, name);
        }
        throw new IllegalArgumentException("give either --api-token-file, or --certificate and --private-key");
    }
}
