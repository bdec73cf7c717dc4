package io.craton.hsm.kms.cost;

import static io.craton.hsm.kms.cost.Changes.after;
import static io.craton.hsm.kms.cost.Changes.afterTimes;

import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.kms.vault.VaultClient;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** Transit and KV. */
record VaultChanges(VaultClient client) implements Changes {
    @Override
    public Request prepare(String change, String name) throws GeneralSecurityException {
        String key = "keys/" + name;
        Request create = post(key, "");
        Request rotate = post(key + "/rotate", "");
        Request allowDeletion = post(key + "/config", "'deletion_allowed':true");
        Request retire = post(key + "/config", "'min_decryption_version':2,'min_encryption_version':2");
        Request delete = request(() -> client.delete("demo/" + key));
        Request write = post("data/" + name, "'data':{'a':'b'}");
        return switch (change) {
            case "create" -> create;
            case "create a pair" -> post(key, "'type':'ecdsa-p256'");
            case "create with a schedule" -> post(key, "'auto_rotate_period':'720h'");
            case "import" -> post(key + "/import", "'ciphertext':'" + wrapped(name) + "'");
            case "rotate" -> after(create, rotate);
            case "edit" -> after(create, allowDeletion);
            case "edit several settings" ->
                after(create, post(key + "/config", "'deletion_allowed':true,'auto_rotate_period':'720h'"));
            case "disable a version" -> after(create, rotate, retire);
            case "destroy a version" -> after(create, rotate, retire, post(key + "/trim", "'min_available_version':2"));
            case "destroy" -> after(create, allowDeletion, delete);
            case "write a secret" -> write;
            case "write a secret again" -> after(write, write);
            case "write and trim a secret" -> afterTimes(VERSIONS_OF_A_SECRET, write);
            case "patch a secret" ->
                after(write, request(() -> client.patch("demo/data/" + name, "{'data':{'c':'d'}}")));
            case "edit a secret" ->
                after(write, post("metadata/" + name, "'max_versions':5,'custom_metadata':{'a':'b'}"));
            case "disable a secret" -> after(write, request(() -> client.delete("demo/data/" + name)));
            case "destroy versions of a secret" ->
                after(afterTimes(2, write), post("destroy/" + name, "'versions':[1,2]"));
            case "destroy a secret" ->
                after(afterTimes(1, write), request(() -> client.delete("demo/metadata/" + name)));
            case "rotate a missing key" -> rotate;
            case "destroy without permission" -> after(create, delete);
            case "edit with one wrong setting" ->
                after(create, post(key + "/config", "'deletion_allowed':true,'min_decryption_version':7"));
            case "write after an old version" ->
                after(write, post("data/" + name, "'data':{'a':'c'},'options':{'cas':7}"));
            default -> throw new IllegalArgumentException(change);
        };
    }

    /** An AES key, wrapped as Vault's clients do it. */
    private String wrapped(String name) throws GeneralSecurityException {
        byte[] wrappingKey = PemText.read(
                        "PUBLIC KEY", client.get("demo/wrapping_key").text("public_key"))
                .orElseThrow();
        byte[] transportKey = Changes.valueOf("transport");
        Cipher aes = Cipher.getInstance("AES/KWP/NoPadding");
        aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(transportKey, "AES"));
        ByteArrayOutputStream wrapped = new ByteArrayOutputStream();
        wrapped.writeBytes(Changes.wrap(wrappingKey, transportKey));
        wrapped.writeBytes(aes.doFinal(Changes.valueOf(name)));
        return Base64.getEncoder().encodeToString(wrapped.toByteArray());
    }

    private Request post(String path, String members) {
        return request(() -> client.post("demo/" + path, "{" + members + "}"));
    }

    private static Request request(Supplier<VaultClient.Answer> call) {
        return () -> {
            VaultClient.Answer answer = call.get();
            return new Answer(answer.status() < 400, answer.toString());
        };
    }
}
