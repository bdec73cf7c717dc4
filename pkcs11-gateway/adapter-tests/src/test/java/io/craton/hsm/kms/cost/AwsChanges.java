package io.craton.hsm.kms.cost;

import static io.craton.hsm.kms.cost.Changes.after;

import io.craton.hsm.kms.aws.AwsClient;
import java.security.GeneralSecurityException;

/** The KMS API of AWS. */
record AwsChanges(AwsClient client) implements Changes {
    @Override
    public Request prepare(String change, String name) throws GeneralSecurityException {
        Request create = create(name, "");
        Request disable = on(name, "DisableKey", "");
        Request schedule = on(name, "ScheduleKeyDeletion", ",'PendingWindowInDays':7");
        Request rotate = on(name, "RotateKeyOnDemand", "");
        Request alias = call("CreateAlias", "'AliasName':'alias/%s-alias','TargetKeyId':'%s'", name, name);
        return switch (change) {
            case "create" -> create;
            case "create a pair" -> create(name, "'KeySpec':'ECC_NIST_P256','KeyUsage':'SIGN_VERIFY',");
            case "create without a name" -> call("CreateKey", "");
            case "create without material" -> create(name, "'Origin':'EXTERNAL',");
            case "import" -> importInto(name);
            case "rotate" -> after(create, rotate);
            case "edit" -> after(create, on(name, "UpdateKeyDescription", ",'Description':'new'"));
            case "tag" -> after(create, on(name, "TagResource", ",'Tags':[{'TagKey':'a','TagValue':'b'}]"));
            case "schedule rotations" -> after(create, on(name, "EnableKeyRotation", ""));
            case "create an alias" -> after(create, alias);
            case "destroy an alias" -> after(create, alias, call("DeleteAlias", "'AliasName':'alias/%s-alias'", name));
            case "disable" -> after(create, disable);
            case "enable" -> after(create, disable, on(name, "EnableKey", ""));
            case "destroy later" -> after(create, schedule);
            case "cancel a destruction" -> after(create, schedule, on(name, "CancelKeyDeletion", ""));
            case "destroy the material" -> after(importInto(name), on(name, "DeleteImportedKeyMaterial", ""));
            case "create a taken name" -> after(create, create);
            case "rotate a disabled key" -> after(create, disable, rotate);
            case "enable a deleted key" -> after(create, schedule, on(name, "EnableKey", ""));
            default -> throw new IllegalArgumentException(change);
        };
    }

    private Request importInto(String name) throws GeneralSecurityException {
        var _ = client.named(name, "'Origin':'EXTERNAL',").ok();
        AwsClient.Reply parameters = client.call(
                "GetParametersForImport",
                "'KeyId':'%s','WrappingAlgorithm':'RSAES_OAEP_SHA_256','WrappingKeySpec':'RSA_2048'",
                name);
        return on(
                name,
                "ImportKeyMaterial",
                ",'ImportToken':'%s','EncryptedKeyMaterial':'%s','ExpirationModel':'KEY_MATERIAL_DOES_NOT_EXPIRE'",
                parameters.text("ImportToken"),
                Changes.wrap(parameters.bytes("PublicKey"), Changes.valueOf(name)));
    }

    private Request create(String name, String fields) {
        return () -> answer(client.named(name, fields));
    }

    private Request on(String name, String operation, String fields, Object... values) {
        return call(operation, "'KeyId':'" + name + "'" + fields, values);
    }

    private Request call(String operation, String fields, Object... values) {
        return () -> answer(client.call(operation, fields, values));
    }

    private static Answer answer(AwsClient.Reply reply) {
        return new Answer(reply.response().status() == 200, reply.body());
    }
}
