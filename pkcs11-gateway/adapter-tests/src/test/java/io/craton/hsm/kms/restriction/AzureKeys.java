package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import java.util.Map;
import java.util.stream.Collectors;

/** The Key Vault API, and the API of an EKM proxy. */
record AzureKeys(AzureClient client) implements KeyClient {
    Reply send(String line, String json, Object... arguments) {
        Reply reply = client.send(line, json, arguments);
        assertThat(reply.response().status()).as(line).isLessThan(500);
        if (reply.response().status() >= 400) {
            throw new Refused(reply.json().toString());
        }
        return reply;
    }

    /** Keys and secrets share their names, and have the same settings. */
    String collectionOf(String name) {
        return name.startsWith("secret") ? "secrets" : "keys";
    }

    void update(String name, int version, String members, Object... arguments) {
        send("PATCH " + path(name, version), "{" + members + "}", arguments);
    }

    /** The ID of a version begins with its number. */
    private String path(String name, int version) {
        String item = "/" + collectionOf(name) + "/" + name;
        if (version == CURRENT) {
            return item;
        }
        return send("GET " + item + "/versions", "")
                .at("/value")
                .valueStream()
                .map(it -> versionOf(it.path("kid").asText() + it.path("id").asText()))
                .filter(it -> it.startsWith("/%08x".formatted(version)))
                .map(item::concat)
                .findFirst()
                .orElseThrow(() -> new Refused("no version " + version));
    }

    private static String versionOf(String id) {
        return id.substring(id.lastIndexOf('/'));
    }

    @Override
    public void create(String name) {
        send("POST /keys/" + name + "/create", "{'kty':'oct'}");
    }

    @Override
    public Output encrypt(String name) {
        return encrypt(name, CURRENT);
    }

    @Override
    public Output encrypt(String name, int version) {
        Reply made = send("POST " + path(name, version) + "/encrypt", "{'alg':'A256GCM','value':'%s'}", DATA);
        String body = "{'alg':'A256GCM','iv':%s,'value':%s,'tag':%s}"
                .formatted(made.at("/iv"), made.at("/value"), made.at("/tag"));
        return key -> assertThat(send("POST /keys/" + key + versionOf(made.id()) + "/decrypt", body)
                        .bytes("/value"))
                .isEqualTo(DATA);
    }

    @Override
    public Output sign(String name) {
        Reply made = send("POST /keys/" + name + "/sign", "{'alg':'ES256','value':'%s'}", DATA);
        String body = "{'alg':'ES256','digest':'%s','value':" + made.at("/value") + "}";
        return key -> assertThat(send("POST /keys/" + key + versionOf(made.id()) + "/verify", body, DATA)
                        .text("/value"))
                .isEqualTo("true");
    }

    @Override
    public void read(String name) {
        assertThat(send("GET " + path(name, 1), "").text("/value")).isNotEmpty();
    }

    @Override
    public void rotate(String name) {
        send("POST /keys/" + name + "/rotate", "");
    }

    /** A key that is already deleted only needs the purge. */
    @Override
    public void destroy(String name) {
        client.send("DELETE /keys/" + name);
        send("DELETE /deletedkeys/" + name, "");
    }

    @Override
    public Map<String, String> tags(String name) {
        return send("GET /keys/" + name, "")
                .at("/tags")
                .propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().asText()));
    }

    /** EKM has only the key wrap modes. */
    KeyClient ekm() {
        return new KeyClient() {
            @Override
            public Output encrypt(String name) {
                byte[] wrapped = ekm(name, "wrapkey", DATA);
                return key -> assertThat(ekm(key, "unwrapkey", wrapped)).isEqualTo(DATA);
            }
        };
    }

    private byte[] ekm(String name, String operation, byte[] value) {
        String context = "'request_context':{'correlation_id':'1','pool_name':'p','request_id':'2'}";
        return send(
                        "POST /ekm/demo/" + name + "/" + operation + "?api-version=0.1-preview",
                        "{" + context + ",'alg':'A256KW','value':'%s'}",
                        value)
                .bytes("/value");
    }
}
