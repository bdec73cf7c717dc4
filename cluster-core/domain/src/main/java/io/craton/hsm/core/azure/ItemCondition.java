package io.craton.hsm.core.azure;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Optional;

/** What a request of the Key Vault API demands of the key, secret or certificate that it changes. */
public sealed interface ItemCondition extends Precondition {
    /** Whether a key was made for a certificate. Such a key has the content type of its file, which no rotation passes on. */
    static boolean awaitsCertificate(Key.Version version) {
        return !version.main().bytes(AttributeType.VENDOR_CONTENT_TYPE).isEmpty();
    }

    private static Optional<Reason.WithFault> unless(boolean isMet, Reason.WithFault refusal) {
        return isMet ? Optional.empty() : Optional.of(refusal);
    }

    /** What a path means by a name. Anything else that has the name does not exist for it. */
    enum Is implements ItemCondition {
        LIVE,
        DELETED,
        /** A key whose current version has or awaits a certificate. */
        CERTIFICATE,
        /** The selected version has or awaits one. */
        VERSION_OF_CERTIFICATE,
        /** The selected version is not {@linkplain VersionDetails#isHeldForCertificate held for its certificate}. */
        NOT_HELD;

        public boolean includes(Key key) {
            return switch (this) {
                case LIVE -> !key.isSoftDeleted();
                case DELETED -> key.isSoftDeleted();
                case CERTIFICATE ->
                    key.main().isKey()
                            && isCertified(key.current())
                            && WebKeyTypes.typeOf(key.main().attributes()).isPresent();
                case VERSION_OF_CERTIFICATE -> isCertified(key.selectedVersion());
                case NOT_HELD -> !new VersionDetails(key.selectedVersion()).isHeldForCertificate();
            };
        }

        private static boolean isCertified(Key.Version version) {
            return !version.certificates().isEmpty() || awaitsCertificate(version);
        }

        @Override
        public Optional<Reason.WithFault> refusal(Key key) {
            return unless(includes(key), KeyRefusal.NO_SUCH_KEY);
        }
    }

    /** The response can describe the item. */
    record KnownType() implements ItemCondition {
        @Override
        public Optional<Reason.WithFault> refusal(Key key) {
            Key.Part main = key.selectedVersion().main();
            return main.isKey() && WebKeyTypes.typeOf(main.attributes()).isEmpty()
                    ? Optional.of(new ItemRefusal.UnknownType(KeySpec.describe(main.attributes())))
                    : Optional.empty();
        }
    }

    /** The selected version is the one that a version ID means, and no later one with its name and number. */
    record Fingerprint(Octets value) implements ItemCondition {
        @Override
        public Optional<Reason.WithFault> refusal(Key key) {
            return unless(
                    new VersionDetails(key.selectedVersion()).fingerprint().equals(value), KeyRefusal.NO_SUCH_KEY);
        }
    }

    /** The key has these attributes, which mark one that only imports others. */
    record OnlyImports(Attributes marks) implements ItemCondition {
        @Override
        public Optional<Reason.WithFault> refusal(Key key) {
            return unless(key.main().attributes().matches(marks), ItemRefusal.Plain.NO_KEY_FOR_IMPORTS);
        }
    }

    /** The key can get a further version with this type and these operations. */
    record TakesVersion(KeyType type, List<Operation> operations) implements ItemCondition {
        @Override
        public Optional<Reason.WithFault> refusal(Key key) {
            Attributes main = key.main().attributes();
            return unless(!key.isSoftDeleted(), KeyRefusal.DELETED)
                    .or(() -> unless(
                            main.keyType().equals(Optional.of(type)),
                            new ItemRefusal.OtherType(KeySpec.describe(main))))
                    .or(() -> ItemRefusal.OtherOperations.of(new VersionDetails(key.current()).usages(), operations));
        }
    }

    /**
     * The key has the latest version, the certificates and the policy that the request has read. Only the calling node
     * parses certificates and policies, so it starts again if they have changed.
     *
     * @param parts of the latest version, which the target must select unless it is current
     */
    record AsSeen(List<ObjectHandle> parts, Key.Stage stage, Octets notes) implements ItemCondition {
        /** Takes the version with its long attributes. */
        public static AsSeen of(Key.Version latest) {
            return new AsSeen(latest.handles(), latest.stage(), latest.main().bytes(AttributeType.VENDOR_AZURE_NOTES));
        }

        @Override
        public Optional<Reason.WithFault> refusal(Key key) {
            return unless(equals(of(key.versions().getLast())), ItemRefusal.Plain.CERTIFICATE_CHANGED);
        }
    }
}
