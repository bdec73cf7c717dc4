package io.craton.hsm.kms.cost;

import static io.craton.hsm.kms.cost.Changes.after;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import java.time.Instant;
import java.util.List;

/** KMIP 2.1. */
record KmipChanges(KmipClient client) implements Changes {
    private static final Ttlv CEASED = Tag.REVOCATION_REASON.of(RevocationReasonCode.CESSATION_OF_OPERATION.item());

    @Override
    public Request prepare(String change, String name) {
        Ttlv named = KmipClient.name(name);
        Ttlv active = Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60));
        Ttlv value = Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(Changes.valueOf(name)));
        Request create = call(Operation.CREATE, client.aes(named));
        return switch (change) {
            case "create" -> create;
            case "create active" -> call(Operation.CREATE, client.aes(named, active));
            case "create a pair" ->
                call(
                        Operation.CREATE_KEY_PAIR,
                        client.group(
                                Tag.COMMON_ATTRIBUTES,
                                CryptographicAlgorithm.ECDSA.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(256)),
                        client.group(Tag.PRIVATE_KEY_ATTRIBUTES, named));
            case "import" ->
                call(
                        Operation.REGISTER,
                        ObjectType.SYMMETRIC_KEY.item(),
                        client.attributes(named),
                        Tag.SYMMETRIC_KEY.of(Tag.KEY_BLOCK.of(
                                KeyFormatType.RAW.item(),
                                value,
                                CryptographicAlgorithm.AES.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(256))));
            case "write a secret" ->
                call(
                        Operation.REGISTER,
                        ObjectType.SECRET_DATA.item(),
                        client.attributes(named),
                        Tag.SECRET_DATA.of(
                                SecretDataType.PASSWORD.item(), Tag.KEY_BLOCK.of(KeyFormatType.OPAQUE.item(), value)));
            case "get for the first time" -> call(Operation.GET, client.createAes(named, active));
            case "rotate" -> call(Operation.REKEY, client.createAes(named, active));
            case "edit" ->
                call(Operation.SET_ATTRIBUTE, client.createAes(named), Tag.NEW_ATTRIBUTE.of(Tag.DESCRIPTION.of("new")));
            case "enable" -> call(Operation.ACTIVATE, client.createAes(named));
            case "disable" -> call(Operation.REVOKE, client.createAes(named, active), CEASED);
            case "destroy" -> call(Operation.DESTROY, client.createAes(named));
            case "create a taken name" -> after(create, create);
            case "destroy an active key" -> call(Operation.DESTROY, client.createAes(named, active));
            default -> throw new IllegalArgumentException(change);
        };
    }

    private Request call(Operation operation, Ttlv... payload) {
        return () -> {
            Ttlv result =
                    client.batch(List.of(), KmipClient.item(operation, payload)).getFirst();
            return result.has(Tag.RESULT_REASON)
                    ? new Answer(false, result.get(Tag.RESULT_MESSAGE).text())
                    : new Answer(true, "");
        };
    }
}
