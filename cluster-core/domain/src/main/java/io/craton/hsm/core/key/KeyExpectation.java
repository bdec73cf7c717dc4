package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Reason;
import java.util.Optional;

/** What a caller of the native API or of Transit expects of the key that it changes. */
public sealed interface KeyExpectation extends Precondition {

    /** It is the one that the caller has seen, and no later key with its name. */
    record Uid(String uid) implements KeyExpectation {}

    record HasVersion(int number) implements KeyExpectation {}

    record CurrentVersion(int number) implements KeyExpectation {}

    /** Its value can be exported in plain. */
    record ReadableValue() implements KeyExpectation {}

    /** It can begin with this version, because the minimum versions keep all older ones out of use. */
    record CanBeginAt(int oldest) implements KeyExpectation {}

    @Override
    default Optional<Reason.WithFault> refusal(Key key) {
        return switch (this) {
            case Uid(String uid) -> unless(key.uid().equals(uid), KeyRefusal.OTHER_UID);
            case HasVersion(int number) -> unless(key.version(number).isPresent(), KeyRefusal.NO_SUCH_VERSION);
            case CurrentVersion(int number) -> unless(key.current().number() == number, KeyRefusal.NOT_CURRENT);
            case ReadableValue _ -> unless(key.main().isReadable(), KeyRefusal.NOT_READABLE);
            case CanBeginAt(int oldest) -> beginning(key, oldest);
        };
    }

    @Override
    default boolean needsAllVersions() {
        return this instanceof HasVersion;
    }

    private static Optional<Reason.WithFault> beginning(Key key, int oldest) {
        int first = key.versions().getFirst().number();
        if (key.constraints().minEncryptionVersion() == 0
                || oldest > Math.max(first, key.constraints().minDecryptionVersion())) {
            return Optional.of(KeyRefusal.VERSIONS_IN_USE);
        }
        return unless(oldest >= first && oldest <= key.current().number(), KeyRefusal.INVALID_OLDEST);
    }

    private static Optional<Reason.WithFault> unless(boolean isMet, KeyRefusal reason) {
        return isMet ? Optional.empty() : Optional.of(reason);
    }
}
