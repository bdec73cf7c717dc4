package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemRefusal;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Operation;
import java.util.List;

/** Key Vault's errors for the reasons of the token's leader. */
final class ItemErrors {
    private ItemErrors() {}

    static Refusal of(ItemRefusal reason) {
        Refusal refusal = switch (reason) {
            case ItemRefusal.Plain.DISABLED_ELSEWHERE ->
                new Refusal(
                        ProblemKind.KEY_DISABLED,
                        "An operator or another interface has disabled this version. Enable it there.");
            case ItemRefusal.Plain.TIME_OUT_OF_RANGE -> Refusal.malformed("A time must be in the years 1970 to 9999.");
            case ItemRefusal.Plain.NO_KEY_FOR_IMPORTS ->
                Refusal.malformed("The operation " + WebKey.IMPORT + " in key_ops is only for a new key.");
            case ItemRefusal.Plain.CERTIFICATE_CHANGED ->
                new Refusal(ProblemKind.TOO_MANY_REQUESTS, "Other requests keep changing the certificate. Try again.");
            case ItemRefusal.UnknownType(String type) ->
                Refusal.malformed(
                        "Keys of the type " + type + " are not supported by the Key Vault API. Use the native API.");
            case ItemRefusal.OtherType(String present) ->
                Refusal.conflict("A key of the type " + present
                        + " has this name. A new version must have the same type, so choose another name.");
            case ItemRefusal.OtherOperations(List<Operation> possible) ->
                Refusal.malformed("The field key_ops of this key can have only "
                        + possible.stream().map(WebKey::word).toList() + ".");
        };
        return refusal.because(reason);
    }

    /** Any other refusal already has its words. */
    static Refusal explained(Refusal refusal) {
        return refusal.reason().orElse(null) instanceof ItemRefusal reason ? of(reason) : refusal;
    }
}
