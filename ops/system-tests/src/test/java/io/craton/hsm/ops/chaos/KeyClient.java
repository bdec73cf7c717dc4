package io.craton.hsm.ops.chaos;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.ops.chaos.Endpoint.Reply;
import io.craton.hsm.ops.cluster.AccessKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Works with AES keys through one interface of one node, and repeats no request. */
sealed interface KeyClient {
    void create(String name) throws IOException, InterruptedException;

    void encrypt(String name) throws IOException, InterruptedException;

    record Write(Step.Task task, Probe.Attempt attempt) {}

    /** Further requests that change something, and that come before the revocation. */
    default List<Write> writes(String name) {
        return List.of();
    }

    /** Also succeeds if an earlier attempt has revoked the key. */
    void revoke(String name) throws IOException, InterruptedException;

    record Vault(Endpoint kms, String apiToken) implements KeyClient {
        /** Longer than a packet, so that the nodes send large packets to each other. */
        private static final String SECRET = "s".repeat(2_000);

        private Reply call(String method, String path, String json) throws IOException, InterruptedException {
            return kms.send(kms.request(method, "/v1/" + path, json).header("X-Vault-Token", apiToken));
        }

        @Override
        public void create(String name) throws IOException, InterruptedException {
            call("POST", "transit/keys/" + name, "{}").requireSuccess();
        }

        @Override
        public List<Write> writes(String name) {
            return List.of(
                    new Write(
                            Step.Task.WRITE_SECRET,
                            () -> call("POST", "secret/data/" + kms.host(), "{'data': {'value': '" + SECRET + "'}}")
                                    .requireSuccess()),
                    new Write(
                            Step.Task.EDIT_KEY,
                            () -> call("POST", "transit/keys/" + name + "/config", "{'deletion_allowed': true}")
                                    .requireSuccess()));
        }

        @Override
        public void encrypt(String name) throws IOException, InterruptedException {
            call("POST", "transit/encrypt/" + name, "{'plaintext': 'aGk='}").requireSuccess();
        }

        @Override
        public void revoke(String name) throws IOException, InterruptedException {
            Reply reply = call("DELETE", "transit/keys/" + name, "");
            if (reply.status() / 100 != 4
                    || call("GET", "transit/keys/" + name, "").status() != 404) {
                reply.requireSuccess();
            }
        }
    }

    record Aws(Endpoint kms, AccessKey key) implements KeyClient {
        Reply call(String action, String json) throws IOException, InterruptedException {
            Map<String, String> headers =
                    Map.of("content-type", "application/x-amz-json-1.1", "x-amz-target", "TrentService." + action);
            return kms.send(key.post(kms.uri("/"), "kms", headers, json.replace('\'', '"')));
        }

        @Override
        public void create(String name) throws IOException, InterruptedException {
            call("CreateKey", "{'Tags': [{'TagKey': 'kms:name', 'TagValue': '" + name + "'}]}")
                    .requireSuccess();
        }

        @Override
        public void encrypt(String name) throws IOException, InterruptedException {
            if (!isUsable(name)) {
                throw new IOException(name + " is revoked");
            }
        }

        /** Encrypts, and returns false if the node says that the key is gone or disabled. */
        boolean isUsable(String name) throws IOException, InterruptedException {
            Reply reply = call("Encrypt", "{'KeyId': '" + name + "', 'Plaintext': 'aGk='}");
            if (reply.body().matches("(?s).*(NotFound|Disabled|KMSInvalidState)Exception.*")) {
                return false;
            }
            reply.requireSuccess();
            return true;
        }

        @Override
        public void revoke(String name) throws IOException, InterruptedException {
            call("DisableKey", "{'KeyId': '" + name + "'}").requireSuccess();
        }
    }

    /** Knows only the key that it created last. Not thread-safe. */
    final class Kmip implements KeyClient {
        private static final int PORT = 5696;

        private final SSLContext tls;
        private final String host;
        private @Nullable Socket socket;
        private Ttlv id = Tag.UNIQUE_IDENTIFIER.of("none");

        Kmip(SSLContext tls, String host) {
            this.tls = tls;
            this.host = host;
        }

        @Override
        public void create(String name) throws IOException {
            Ttlv active = Tag.ACTIVATION_DATE.of(Instant.now().minus(Duration.ofMinutes(1)));
            id = call(client -> client.createAes(KmipClient.name(name), active));
        }

        @Override
        public void encrypt(String name) throws IOException {
            Ttlv gcm = Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                    BlockCipherMode.GCM.item(), Tag.RANDOM_IV.of(true), Tag.TAG_LENGTH.of(16));
            call(client -> client.call(Operation.ENCRYPT, id, gcm, Tag.DATA.of(new byte[16])));
        }

        /** Unlike a deactivation, a compromise also ends decryption. */
        @Override
        public void revoke(String name) throws IOException {
            Ttlv reason = Tag.REVOCATION_REASON.of(RevocationReasonCode.KEY_COMPROMISE.item());
            call(client -> {
                try {
                    return client.call(Operation.REVOKE, id, reason);
                } catch (KmipError e) {
                    if (e.reason() != ResultReason.WRONG_KEY_LIFECYCLE_STATE) {
                        throw e;
                    }
                    return id;
                }
            });
        }

        private Ttlv call(Function<KmipClient, Ttlv> request) throws IOException {
            Socket open = socket == null ? tls.getSocketFactory().createSocket(host, PORT) : socket;
            socket = open;
            try {
                open.setSoTimeout((int) Endpoint.DEADLINE.toMillis());
                return request.apply(KmipClient.of(open));
            } catch (KmipError e) {
                String answer = e.reason() + " " + e.text();
                throw e.reason() == ResultReason.AUTHENTICATION_NOT_SUCCESSFUL
                        ? new Probe.RejectedException(answer)
                        : new IOException(answer);
            } catch (UncheckedIOException e) {
                socket = null;
                open.close();
                throw new IOException(e);
            }
        }
    }
}
