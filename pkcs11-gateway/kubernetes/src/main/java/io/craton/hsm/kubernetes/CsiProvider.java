package io.craton.hsm.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.craton.hsm.core.Printable;
import io.craton.hsm.kms.rpc.v1.Certificate;
import io.craton.hsm.kms.rpc.v1.PublicKey;
import io.craton.hsm.kms.rpc.v1.Secret;
import io.craton.hsm.kubernetes.wire.CSIDriverProviderGrpc;
import io.craton.hsm.kubernetes.wire.ProviderMessages.MountRequest;
import io.craton.hsm.kubernetes.wire.ProviderMessages.ProviderQuery;
import io.craton.hsm.kubernetes.wire.ProviderMessages.ProviderVersion;
import io.craton.hsm.kubernetes.wire.ProviderMessages.Volume;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The provider for the Secrets Store CSI driver. It has no credential of its own, keeps nothing, and writes no files:
 * it reads with the pod's token, and returns all files or none. Thread-safe.
 */
final class CsiProvider extends CSIDriverProviderGrpc.CSIDriverProviderImplBase {
    /** The size of a Kubernetes Secret. Each file counts with the whole object that it comes from. */
    static final int MAX_VOLUME_BYTES = 1 << 20;

    /** A longer header would make the node close the connection, which all pods share. */
    private static final int MAX_JWT_CHARS = 8 * 1024;

    private static final String POD_TOKENS = "csi.storage.k8s.io/serviceAccount.tokens";
    private static final Pattern JWT = Pattern.compile("[\\w-]+\\.[\\w-]+\\.[\\w-]+");
    private static final int PERMISSION_BITS = 0777;

    private record Content(int version, ByteString bytes) {
        @Override
        public String toString() {
            return "version " + version;
        }
    }

    private final ClusterClient cluster;
    private final String audience;

    CsiProvider(ClusterClient cluster, String audience) {
        this.cluster = cluster;
        this.audience = audience;
    }

    @Override
    public void version(ProviderQuery query, StreamObserver<ProviderVersion> caller) {
        Replies.send(
                "Version",
                caller,
                ProviderVersion.newBuilder()
                        .setProtocol("v1alpha1")
                        .setProgram(KubernetesMain.NAME)
                        .setProgramVersion(KubernetesMain.version())::build);
    }

    @Override
    public void mount(MountRequest request, StreamObserver<Volume> caller) {
        Replies.send("Mount", caller, () -> volume(request));
    }

    private Volume volume(MountRequest request) {
        // With serviceAccountTokenInSecrets, the kubelet passes the pod's tokens here.
        JsonNode secrets = JsonText.parse("The field secrets", request.getSecrets());
        if (secrets.size() > (secrets.has(POD_TOKENS) ? 1 : 0)) {
            throw Replies.invalid(
                    "nodePublishSecretRef is not supported. The pod's service account is its credential.");
        }
        JsonNode mode = JsonText.parse("The permission", request.getPermission());
        if (!mode.isInt() || (mode.intValue() & ~PERMISSION_BITS) != 0) {
            throw Replies.invalid("The permission must be a number from 0 to " + PERMISSION_BITS + ".");
        }
        JsonNode attributes = JsonText.parse("The field attributes", request.getAttributes());
        VolumeSpec spec = VolumeSpec.of(attributes);
        String jwt = podToken(secrets.has(POD_TOKENS) ? secrets : attributes);

        // Each object is read once, so that a user name and its password come from the same version.
        Map<VolumeSpec.Source, Content> contents = new HashMap<>();
        Volume.Builder volume = Volume.newBuilder();
        int bytes = 0;
        for (VolumeSpec.Entry entry : spec.entries()) {
            RemoteKey key = new RemoteKey(
                    cluster, () -> jwt, spec.token(), entry.source().name());
            Content content = contents.computeIfAbsent(entry.source(), source -> read(key, source));
            bytes += content.bytes().size();
            if (bytes > MAX_VOLUME_BYTES) {
                throw Replies.invalid("The objects of a volume must not exceed " + MAX_VOLUME_BYTES + " bytes.");
            }
            volume.addFilesBuilder()
                    .setPath(entry.file())
                    .setMode(mode.intValue())
                    .setContents(entry.field().isEmpty() ? content.bytes() : field(entry, content));
            volume.addVersionsBuilder().setId(entry.file()).setVersion(Integer.toString(content.version()));
        }
        return volume.build();
    }

    /** The tokens for other audiences never leave this process. */
    private String podToken(JsonNode source) {
        String jwt = JsonText.parse(POD_TOKENS, source.path(POD_TOKENS).asText())
                .path(audience)
                .path("token")
                .asText();
        if (jwt.length() > MAX_JWT_CHARS || !JWT.matcher(jwt).matches()) {
            throw Status.UNAUTHENTICATED
                    .withDescription("The pod has no service-account token for the audience \"" + audience
                            + "\". Add it to tokenRequests of the CSI driver.")
                    .asRuntimeException();
        }
        return jwt;
    }

    private static Content read(RemoteKey key, VolumeSpec.Source source) {
        return switch (source.type()) {
            case SECRET -> {
                Secret secret = key.secret(source.version());
                yield new Content(secret.getVersion(), secret.getValue());
            }
            case CERTIFICATE -> {
                Certificate certificate = key.certificate(source.version());
                yield new Content(certificate.getVersion(), certificate.getPemBytes());
            }
            case PUBLIC_KEY -> {
                PublicKey publicKey = key.publicKey(source.version());
                yield new Content(publicKey.getVersion(), publicKey.getPemBytes());
            }
        };
    }

    private static ByteString field(VolumeSpec.Entry entry, Content content) {
        String subject = "The object for " + entry.file();
        JsonNode value = JsonText.parse(subject, content.bytes().newInput()).path(entry.field());
        if (value.isMissingNode()) {
            throw Replies.invalid(subject + " has no field \"" + Printable.shortened(entry.field()) + "\".");
        }
        return ByteString.copyFromUtf8(value.isTextual() ? value.textValue() : value.toString());
    }
}
