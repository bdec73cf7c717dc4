package io.craton.hsm.kms.cost;

import static io.craton.hsm.kms.cost.Changes.after;
import static io.craton.hsm.kms.cost.Changes.afterTimes;

import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.azure.AzureClient;
import java.nio.charset.StandardCharsets;

/** The Key Vault API. */
record AzureChanges(AzureClient client) implements Changes {
    private static final String MONTHLY =
            "{'lifetimeActions':[{'trigger':{'timeAfterCreate':'P1M'},'action':{'type':'Rotate'}}]}";

    @Override
    public Request prepare(String change, String name) {
        String key = "/keys/" + name;
        Request create = send("POST " + key + "/create", "{'kty':'oct'}");
        Request delete = send("DELETE " + key, "");
        Request purge = send("DELETE /deletedkeys/" + name, "");
        Request write = send("PUT /secrets/" + name, "{'value':'a'}");
        Request deleteSecret = send("DELETE /secrets/" + name, "");
        return switch (change) {
            case "create" -> create;
            case "create a pair" -> send("POST " + key + "/create", "{'kty':'EC'}");
            case "create disabled" ->
                send("POST " + key + "/create", "{'kty':'oct','attributes':{'enabled':false,'exp':4102444800}}");
            case "create again" -> after(create, create);
            case "import" -> send("PUT " + key, "{'key':{'kty':'oct','k':'%s'}}", Changes.valueOf(name));
            case "rotate" -> after(create, send("POST " + key + "/rotate", ""));
            case "edit" -> after(create, send("PATCH " + key, "{'tags':{'a':'b'},'attributes':{'exp':4102444800}}"));
            case "schedule rotations" -> after(create, send("PUT " + key + "/rotationpolicy", MONTHLY));
            case "disable" -> after(create, send("PATCH " + key, "{'attributes':{'enabled':false}}"));
            case "destroy later" -> after(create, delete);
            case "cancel a destruction" -> after(create, delete, send("POST /deletedkeys/" + name + "/recover", ""));
            case "destroy" -> after(create, delete, purge);
            case "write a secret" -> write;
            case "write a secret again" -> after(write, write);
            case "write and trim a secret" -> afterTimes(VERSIONS_OF_A_SECRET, write);
            case "write a disabled secret" ->
                send("PUT /secrets/" + name, "{'value':'a','attributes':{'enabled':false}}");
            case "disable a secret" -> after(write, send("PATCH /secrets/" + name, "{'attributes':{'enabled':false}}"));
            case "destroy a secret later" -> after(write, deleteSecret);
            case "destroy a secret" -> after(write, deleteSecret, send("DELETE /deletedsecrets/" + name, ""));
            case "create a deleted name" -> after(create, delete, create);
            case "destroy before deleting" -> after(create, purge);
            case "write a deleted secret" -> after(write, deleteSecret, write);
            default -> throw new IllegalArgumentException(change);
        };
    }

    private Request send(String line, String json, Object... arguments) {
        return () -> {
            KmsResponse response = client.send(line, json, arguments).response();
            return new Answer(response.status() < 400, new String(response.body(), StandardCharsets.UTF_8));
        };
    }
}
