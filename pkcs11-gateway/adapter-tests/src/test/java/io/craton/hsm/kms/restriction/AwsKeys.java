package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import io.craton.hsm.kms.rpc.NativeClient;
import java.util.Map;
import java.util.stream.Collectors;

/** The KMS API of AWS, and its XKS proxy API. */
record AwsKeys(AwsClient client) implements KeyClient {
    private static final String SIGN = ",'Message':'%s','SigningAlgorithm':'ECDSA_SHA_256'";

    private static Reply done(Reply reply) {
        assertThat(reply.response().status()).as(reply::body).isLessThan(500);
        if (reply.response().status() != 200) {
            throw new Refused(reply.body());
        }
        return reply;
    }

    Reply call(String operation, String name, String fields, Object... values) {
        return done(client.call(operation, "'KeyId':'" + name + "'" + fields, values));
    }

    @Override
    public void create(String name) {
        done(client.named(name, ""));
    }

    @Override
    public Output encrypt(String name) {
        String blob = call("Encrypt", name, ",'Plaintext':'%s'", DATA).text("CiphertextBlob");
        return key -> assertThat(
                        call("Decrypt", key, ",'CiphertextBlob':'%s'", blob).bytes("Plaintext"))
                .isEqualTo(DATA);
    }

    @Override
    public Output sign(String name) {
        String signature = call("Sign", name, SIGN, DATA).text("Signature");
        return key -> call("Verify", key, SIGN + ",'Signature':'%s'", DATA, signature);
    }

    @Override
    public void rotate(String name) {
        call("RotateKeyOnDemand", name, "");
    }

    /** AWS only schedules a destruction. */
    @Override
    public void destroy(String name) {
        call("ScheduleKeyDeletion", name, ",'PendingWindowInDays':7");
    }

    @Override
    public void tag(String name, String tag, String value) {
        call("TagResource", name, ",'Tags':[{'TagKey':'%s','TagValue':'%s'}]", tag, value);
    }

    @Override
    public void untag(String name, String tag) {
        call("UntagResource", name, ",'TagKeys':['%s']", tag);
    }

    @Override
    public Map<String, String> tags(String name) {
        return call("ListResourceTags", name, "")
                .ok()
                .path("Tags")
                .valueStream()
                .collect(Collectors.toMap(
                        it -> it.path("TagKey").asText(),
                        it -> it.path("TagValue").asText()));
    }

    KeyClient xks() {
        return new KeyClient() {
            @Override
            public Output encrypt(String name) {
                ObjectNode parts = (ObjectNode) xks(name, "encrypt", NativeClient.object("{'plaintext':'%s'}", DATA))
                        .ok();
                return key -> assertThat(xks(key, "decrypt", parts.deepCopy()).bytes("plaintext"))
                        .isEqualTo(DATA);
            }
        };
    }

    private Reply xks(String name, String operation, ObjectNode body) {
        body.put("encryptionAlgorithm", "AES_GCM")
                .putObject("requestMetadata")
                .put("kmsRequestId", "1")
                .put("kmsOperation", "Test");
        String path = "/kms/xks/v1/keys/" + name + "/" + operation;
        return done(client.send(client.signed(path, "kms-xks-proxy", Map.of(), Json.write(body))));
    }
}
