package io.craton.hsm.kms.aws;

import io.craton.hsm.core.Printable;
import io.craton.hsm.kms.Json;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** A row in the table of the operations of the KMS API. */
record AwsOperation<R extends AwsMessage>(String name, Class<R> type, BiFunction<AwsCall, R, AwsMessage> handler) {
    private static final String PREFIX = "TrentService.";

    static final List<AwsOperation<?>> ALL = List.of(
            row("CreateKey", KeyManagement.Create.class, KeyManagement::create),
            row("DescribeKey", KeyManagement.Describe.class, KeyManagement::describe),
            row("GetPublicKey", KeyManagement.Describe.class, KeyManagement::publicKey),
            row("GetKeyLastUsage", AwsMessage.OfKey.class, KeyManagement::lastUsage),
            row("ListKeys", Page.OfToken.class, KeyManagement::list),
            change("EnableKey", AwsMessage.OfKey.class, (call, it) -> KeyManagement.setEnabled(call, it, true)),
            change("DisableKey", AwsMessage.OfKey.class, (call, it) -> KeyManagement.setEnabled(call, it, false)),
            row("ScheduleKeyDeletion", KeyManagement.Delete.class, KeyManagement::scheduleDeletion),
            row("CancelKeyDeletion", AwsMessage.OfKey.class, KeyManagement::cancelDeletion),
            change("UpdateKeyDescription", Tags.SetDescription.class, Tags::setDescription),
            change("TagResource", Tags.Add.class, Tags::add),
            change("UntagResource", Tags.Remove.class, Tags::remove),
            row("ListResourceTags", Page.OfKey.class, Tags::list),
            change("CreateAlias", Aliases.Assign.class, Aliases::create),
            change("UpdateAlias", Aliases.Assign.class, Aliases::update),
            change("DeleteAlias", Aliases.Delete.class, Aliases::delete),
            row("ListAliases", Aliases.Query.class, Aliases::list),
            change("EnableKeyRotation", Rotations.Enable.class, Rotations::enable),
            change("DisableKeyRotation", AwsMessage.OfKey.class, Rotations::disable),
            row("GetKeyRotationStatus", AwsMessage.OfKey.class, Rotations::status),
            row("RotateKeyOnDemand", AwsMessage.OfKey.class, Rotations::rotate),
            row("ListKeyRotations", Rotations.Query.class, Rotations::list),
            row("GetParametersForImport", Imports.Prepare.class, Imports::prepare),
            row("ImportKeyMaterial", Imports.Import.class, Imports::complete),
            row("DeleteImportedKeyMaterial", Imports.Material.class, Imports::withdraw),
            row("GetKeyPolicy", KeyPolicies.Get.class, KeyPolicies::get),
            change("PutKeyPolicy", KeyPolicies.Put.class, KeyPolicies::put),
            row("ListKeyPolicies", Page.OfKey.class, KeyPolicies::list),
            row("CreateGrant", AwsGrants.Create.class, AwsGrants::create),
            change("RevokeGrant", AwsGrants.End.class, AwsGrants::end),
            change("RetireGrant", AwsGrants.End.class, AwsGrants::end),
            row("ListGrants", AwsGrants.OfKey.class, AwsGrants::list),
            row("ListRetirableGrants", AwsGrants.Retirable.class, AwsGrants::listRetirable),
            row("Encrypt", Ciphers.Encrypt.class, Ciphers::encrypt),
            row("Decrypt", Ciphers.Decrypt.class, Ciphers::decrypt),
            row("ReEncrypt", Ciphers.ReEncrypt.class, Ciphers::reEncrypt),
            row("GenerateDataKey", DataKeys.Generate.class, (call, it) -> DataKeys.generate(call, it, true)),
            row(
                    "GenerateDataKeyWithoutPlaintext",
                    DataKeys.Generate.class,
                    (call, it) -> DataKeys.generate(call, it, false)),
            row("GenerateDataKeyPair", DataKeys.GeneratePair.class, (call, it) -> DataKeys.pair(call, it, true)),
            row(
                    "GenerateDataKeyPairWithoutPlaintext",
                    DataKeys.GeneratePair.class,
                    (call, it) -> DataKeys.pair(call, it, false)),
            row("GenerateRandom", DataKeys.GenerateRandom.class, DataKeys::random),
            row("DeriveSharedSecret", DataKeys.Derive.class, DataKeys::derive),
            row("Sign", Signatures.Sign.class, Signatures::sign),
            row("Verify", Signatures.Verify.class, Signatures::verify),
            row("GenerateMac", Signatures.GenerateMac.class, Signatures::mac),
            row("VerifyMac", Signatures.VerifyMac.class, Signatures::verifyMac));

    private static final Map<String, AwsOperation<?>> BY_TARGET =
            ALL.stream().collect(Collectors.toUnmodifiableMap(it -> PREFIX + it.name(), it -> it));

    private static <R extends AwsMessage> AwsOperation<R> row(
            String name, Class<R> type, BiFunction<AwsCall, R, AwsMessage> handler) {
        return new AwsOperation<>(name, type, handler);
    }

    private static <R extends AwsMessage> AwsOperation<R> change(
            String name, Class<R> type, BiConsumer<AwsCall, R> handler) {
        return row(name, type, (call, request) -> {
            handler.accept(call, request);
            return new AwsMessage.Empty();
        });
    }

    /** @param target the header X-Amz-Target */
    static AwsOperation<?> named(String target) {
        AwsOperation<?> operation = BY_TARGET.get(target);
        if (operation != null) {
            return operation;
        }
        AwsError error = target.startsWith(PREFIX) ? AwsError.UNSUPPORTED_OPERATION : AwsError.UNKNOWN_OPERATION;
        throw error.because("The operation " + Printable.shortened(target.replace(PREFIX, "")) + " is not supported."
                + (target.endsWith("ReplicateKey") ? " Every key can already be used in every region." : ""));
    }

    AwsMessage call(AwsCall call, byte[] body) {
        R request = Json.read(body, type);
        call.setDryRun(request.dryRun());
        AwsMessage answer = handler.apply(call, request);
        // Only the token knows whether it allows an operation, so a dry run is usually made and its result withheld.
        call.endIfDryRun();
        return answer;
    }
}
