package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.azure.ItemRefusal;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The first or the next version of the key that the path names. It has all its settings from the moment that it exists. */
record NewVersion(AzureCall call, KeySpec spec, ItemChange change) {
    /** Creates the key, or adds a version if the token refuses the name. The result has that version selected. */
    Key store(Function<KeyProperties, Key> creation, BiFunction<KeyTarget, VersionOptions, Key> addition) {
        try {
            return creation.apply(properties());
        } catch (Refusal taken) {
            if (taken.kind() != ProblemKind.NAME_TAKEN) {
                throw taken;
            }
            // The name can belong to an object that is no key, or that the application cannot see.
            return AzureCall.orIfMissing(() -> addition.apply(target(), options()), () -> taken);
        }
    }

    /** Of a first version. No key gets CKA_WRAP: wrapkey takes the caller's bytes, which is an encryption to the token. */
    KeyProperties properties() {
        Set<Operation> possible = WebKey.operationsOf(spec);
        Set<KeyPurpose> purposes = possible.stream()
                .filter(it ->
                        change.operations().isEmpty() || change.operations().contains(it))
                .map(NewVersion::purposeOf)
                .collect(Collectors.toSet());
        Set<Operation> usages = possible.stream()
                .filter(it -> purposes.isEmpty() || purposes.contains(purposeOf(it)))
                .collect(Collectors.toSet());
        ItemRefusal.OtherOperations.of(usages, List.copyOf(change.operations())).ifPresent(reason -> {
            throw ItemErrors.of(reason);
        });
        return KeyProperties.DEFAULT
                .withPurposes(purposes)
                .bound(
                        Algorithm.AES_KW,
                        Algorithm.AES_KWP,
                        Algorithm.AES_CBC,
                        Algorithm.AES_CBC_PAD,
                        Algorithm.RSA_PKCS1)
                .with(change.edits())
                .followedBy(change.enabling());
    }

    private static KeyPurpose purposeOf(Operation operation) {
        return WebKey.SIGNING.contains(operation) ? KeyPurpose.SIGN : KeyPurpose.ENCRYPT;
    }

    /** The key that gets a further version. */
    KeyTarget target() {
        return call.as(ItemKind.KEY).target(fits());
    }

    Precondition fits() {
        return new ItemCondition.TakesVersion(spec.type(), List.copyOf(change.operations()));
    }

    VersionOptions options() {
        return VersionOptions.NEXT
                .with(change.editsOfNextVersion(), Attributes.NONE)
                .followedBy(change.enabling());
    }
}
