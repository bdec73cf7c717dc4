package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.StoredObject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever knows the secret of a backup can write any attributes into it. */
class BackedUpObjectsTest {
    private static Attributes.Builder key() {
        return Attributes.builder().put(ObjectClass.PUBLIC_KEY).put(KeyType.EC).put(AttributeType.TOKEN, true);
    }

    private static Attributes.Builder endingOn(String date) {
        return key().put(AttributeType.END_DATE, Octets.wrap(date.getBytes(StandardCharsets.US_ASCII)));
    }

    private static Attributes checked(Attributes.Builder object) {
        return BackedUpObjects.checked(new StoredObject(
                ObjectHandle.ofToken(1),
                Octets.wrap(new byte[16]),
                false,
                Octets.wrap(AttributesCodec.encode(object.build())),
                Optional.empty()));
    }

    private static void assertRefused(Attributes.Builder object) {
        assertThatThrownBy(() -> checked(object)).isInstanceOf(CorruptRecordException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"00000000", "99991399", "tomorrow", "1"})
    void refusesDatesThatATokenCannotRead(String date) {
        assertRefused(endingOn(date));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000101", "20260231", "99991231"})
    void acceptsEveryDateThatAnApplicationCanSet(String date) {
        assertThat(checked(endingOn(date))).isEqualTo(endingOn(date).build());
    }

    @Test
    void refusesAKindOfKeyWithoutRules() {
        assertRefused(key().put(KeyType.AES));
    }
}
