package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import io.craton.hsm.kms.rpc.NativeClient;
import io.craton.hsm.kms.rpc.NativeClient.Result;

/** The native API. gRPC and REST differ only in their encodings. */
record NativeKeys(NativeClient client) implements KeyClient {
    Result call(String method, String name, String members, Object... arguments) {
        Result result = client.call(method, "'name':'" + name + "'" + members, arguments);
        assertThat(result.response().status()).as(result.detail()).isLessThan(500);
        if (!result.problem().isEmpty()) {
            throw new Refused(result.detail());
        }
        return result;
    }

    @Override
    public void create(String name) {
        call("CreateKey", name, ",'type':'aes-256'");
    }

    @Override
    public Output encrypt(String name) {
        String ciphertext = call("Encrypt", name, ",'plaintext':'%s'", DATA).text("ciphertext");
        return key -> assertThat(
                        call("Decrypt", key, ",'ciphertext':'%s'", ciphertext).bytes("plaintext"))
                .isEqualTo(DATA);
    }

    @Override
    public Output sign(String name) {
        Result signed = call("Sign", name, ",'message':'%s'", DATA);
        String members =
                ",'message':'%s','signature':'" + signed.text("signature") + "','version':" + signed.text("version");
        return key ->
                assertThat(call("Verify", key, members, DATA).text("valid")).isEqualTo("true");
    }

    @Override
    public void read(String name) {
        assertThat(call("GetSecret", name, ",'version':1").bytes("value")).isNotEmpty();
    }

    @Override
    public void rotate(String name) {
        call("RotateKey", name, ",'currentVersion':%s", call("GetKey", name, "").text("currentVersion"));
    }

    @Override
    public void destroy(String name) {
        call("DestroyKey", name, ",'uid':'%s'", call("GetKey", name, "").text("uid"));
    }

    @Override
    public void destroyOldest(String name, int version) {
        call(
                "DestroyKey",
                name,
                ",'uid':'%s','version':%d",
                call("GetKey", name, "").text("uid"),
                version);
    }
}
