package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.key.KeyFiles;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stores and reads the values of secrets. This is an import and an export, so the same permission, approval rules and
 * audit records apply as to keys. No message contains a value or its length.
 */
final class SecretPlans {
    private SecretPlans() {}

    /** The caller wipes the value after the plan has run. */
    static KeyFileResource.Planned store(KeyCall<KeyFiles.Import> call, byte[] value) {
        VersionedSecrets.checkSize(value.length);
        VersionedSecrets secrets = call.keys().secrets();
        String selector = call.request().key();
        if (selector != null) {
            Key secret = call.keys().find(KeySelector.parse(selector));
            String name = KeyWording.of(VersionedSecrets.requireSecret(secret.selectedVersion()));
            return planned(
                    call,
                    "a new version of " + name,
                    secret.selected(),
                    () -> secrets.addVersion(secret, Octets.copyOf(value)));
        }
        String label = Optional.ofNullable(call.request().label())
                .filter(it -> !it.isEmpty())
                .orElseThrow(() -> Refusal.malformed("A new secret needs a label."));
        return planned(
                call,
                "the new secret " + Wording.quote(label),
                label,
                () -> secrets.create(label, Octets.copyOf(value)));
    }

    private static KeyFileResource.Planned planned(KeyCall<?> call, String what, Object basis, Supplier<Key> change) {
        String token = " in token " + Wording.quote(call.keys().tokenLabel()) + ".";
        return new KeyFileResource.Planned(
                () -> call.summary(it -> "Store " + what + " in " + it).basedOn(basis),
                () -> new KeyFiles.Imported(
                        List.of(), List.of(), "The import would store " + what + token + " Nothing was changed."),
                () -> {
                    Key.Version stored = change.get().current();
                    return new KeyFiles.Imported(
                            List.of(KeyWording.handle(stored.handle())),
                            List.of(new KeyFiles.ImportedEntry("data", "", stored.label(), false)),
                            "Stored " + inWords(stored) + token);
                });
    }

    static KeyRoutes.Plan<KeyFiles.Exported> read(KeyCall<KeyFiles.Export> call) {
        if (call.request().password() != null || KeyCall.isSet(call.request().certificatesOnly())) {
            throw Refusal.malformed("The format raw takes no password, and has no certificates.");
        }
        Key secret = call.key();
        Key.Version version = VersionedSecrets.requireSecret(secret.selectedVersion());
        String done = "Read " + inWords(version) + " in token "
                + Wording.quote(call.keys().tokenLabel()) + ".";
        return KeyRoutes.Plan.of(secret, "Read the value of " + inWords(version), () -> {
            byte[] value = call.keys().secrets().read(version).toByteArray();
            try {
                return new KeyFiles.Exported(Base64.getEncoder().encodeToString(value), done);
            } finally {
                Arrays.fill(value, (byte) 0);
            }
        });
    }

    private static String inWords(Key.Version version) {
        return "version " + version.number() + " of " + KeyWording.of(version);
    }
}
