package io.craton.hsm.kms.cost;

import static io.craton.hsm.kms.cost.Changes.after;

import io.craton.hsm.kms.rpc.NativeClient;

/** gRPC and REST differ only in their encodings. */
record NativeChanges(NativeClient client) implements Changes {
    @Override
    public Request prepare(String change, String name) {
        Request create = call("CreateKey", name, "'type':'aes-256'");
        Request rotate = call("RotateKey", name, "'currentVersion':1");
        Request firstSecret = call("PutSecret", name, "'value':'AAAA'");
        return switch (change) {
            case "create" -> create;
            case "create a pair" -> call("CreateKey", name, "'type':'ec'");
            case "create with an end" ->
                call("CreateKey", name, "'type':'aes-256','options':{'validUntil':'2999-01-01'}");
            case "import" -> call("ImportKey", name, "'type':'aes-256','secretKey':'%s'", Changes.valueOf(name));
            case "rotate" -> after(create, rotate);
            case "destroy" -> call("DestroyKey", name, "'uid':'%s'", uidOf(name, create));
            case "destroy a version" ->
                call("DestroyKey", name, "'uid':'%s','version':1", uidOf(name, after(create, rotate)));
            case "write a secret" -> firstSecret;
            case "write a secret again" ->
                after(firstSecret, call("PutSecret", name, "'value':'BBBB','currentVersion':1"));
            case "create a taken name" -> after(create, create);
            case "rotate an old version" -> after(create, rotate, rotate);
            case "destroy another UID" -> after(create, call("DestroyKey", name, "'uid':'%s'", "0".repeat(32)));
            case "write after an old version" ->
                after(firstSecret, call("PutSecret", name, "'value':'BBBB','currentVersion':7"));
            default -> throw new IllegalArgumentException(change);
        };
    }

    private String uidOf(String name, Request making) {
        making.sendSuccessfully();
        return client.call("GetKey", "'name':'%s'", name).text("uid");
    }

    private Request call(String method, String name, String members, Object... arguments) {
        return () -> {
            NativeClient.Result result = client.call(method, "'name':'" + name + "'," + members, arguments);
            return new Answer(result.problem().isEmpty(), result.detail());
        };
    }
}
