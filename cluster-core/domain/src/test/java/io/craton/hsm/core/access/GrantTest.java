package io.craton.hsm.core.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantTest {
    private static final SlotId SLOT = new SlotId(1);
    private static final Attributes KEY = Attributes.builder()
            .put(ObjectClass.PRIVATE_KEY)
            .put(KeyType.EC)
            .put(AttributeType.LABEL, Octets.wrap("web-1".getBytes(StandardCharsets.UTF_8)))
            .put(AttributeType.ID, Octets.ofHex("0a1b"))
            .put(AttributeType.SIGN, true)
            .build();

    /** The second column is persisted, so existing lines never change. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        slot=0 label=web | slot=0 label=web allow=use | Use keys with label "web" in T0
        allow=create,use label=web-* slot=2,0 | slot=0,2 label=web-* allow=use,create | Use and create keys with label starting with "web-" in T0 and T2
        slot=255 label="a ""b"" ü=" | slot=255 label="a ""b"" ü=" allow=use | Use keys with label "a "b" ü=" in T255
        slot=1 id=0A1B* allow=destroy | slot=1 id=0a1b* allow=destroy | Destroy keys with ID starting with 0a1b in T1
        slot=1 sign=true key-type=ec class=private-key | slot=1 class=private-key key-type=ec sign=true allow=use | Use keys with class private-key, key type ec and sign true in T1
        slot=1 modulus-bits=2048 | slot=1 modulus-bits=2048 allow=use | Use keys with modulus bits 2048 in T1
        slot=1 label=a allow=lifecycle,export,sign | slot=1 label=a allow=sign,export,lifecycle | Sign with, export and manage the lifecycle of keys with label "a" in T1
        slot=1 keys=all allow=encrypt,decrypt,sign,verify,derive,wrap,unwrap | slot=1 keys=all allow=use | Use all keys in T1
        slot=1 keys=all allow=decrypt,encrypt | slot=1 keys=all allow=encrypt,decrypt | Encrypt and decrypt with all keys in T1
        slot=1 keys=all allow=so | slot=1 keys=all allow=so | Act as security officer in T1
        slot=all keys=all allow=so,destroy,create,use | slot=all keys=all allow=use,create,destroy,so | Use, create and destroy all keys and act as security officer in all tokens
        slot=0,1,2,3,4,5,6,7,8,9 keys=all | slot=0,1,2,3,4,5,6,7,8,9 keys=all allow=use | Use all keys in T0, T1, T2, T3, T4, T5, T6, T7 and the tokens in slots 8 and 9
        """)
    void hasOneTextAndADescription(String entered, String text, String words) {
        Grant grant = Grant.parse(entered);

        assertThat(grant.text()).isEqualTo(text);
        assertThat(Grant.parse(text)).isEqualTo(grant);
        assertThat(grant.describe(slot -> "T" + slot)).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        label=web | needs slot=all or slot numbers
        slot=256 label=web | from 0 to 255
        slot=0 | either keys=all
        slot=0 keys=all label=web | either keys=all
        slot=0 keys=some | either keys=all
        slot=0 label=* | use keys=all
        slot=0 label=a*b | only at the end
        slot=0 label=a label=b | twice
        slot=0 label=a b | name=value pairs
        slot=0 label="a | name=value pairs
        slot=0 id=abc | hexadecimal
        slot=0 value=00 | cannot be selected
        slot=0 vendor-tags=00 | cannot be selected
        slot=0 lable=web | cannot be selected
        slot=0 sign=yes | true or false
        slot=0 key-type=rot13 | must be one of
        slot=0 label=web allow=read | unknown operation
        slot=0 label=web allow=so | whole token
        """)
    void explainsWhatIsWrongWithAText(String text, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> Grant.parse(text)).withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        slot=1 keys=all | true
        slot=0 keys=all | false
        slot=all label=web-1 | true
        slot=1 label=web | false
        slot=1 label=WEB-1 | false
        slot=1 label=web* | true
        slot=1 label=web-1* | true
        slot=1 label=web-12* | false
        slot=1 id=0a1b | true
        slot=1 id=0a | false
        slot=1 id=0a* | true
        slot=1 label=web-1 key-type=ec sign=true | true
        slot=1 label=web-1 key-type=rsa | false
        slot=1 decrypt=false | false
        """)
    void selectsObjectsThatMeetEveryCondition(String text, boolean expected) {
        assertThat(Grant.parse(text).selects(SLOT, KEY)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"api.*, api.v2, false", "api.*, api.west, true", "api.*, api.west.v2, true", "api*, api.v2, true"})
    void doesNotSelectACertificateByTheSuffixOfItsVersion(String condition, String label, boolean expected) {
        Attributes certificate = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)))
                .build();

        assertThat(Grant.parse("slot=1 label=" + condition).selects(SLOT, certificate))
                .isEqualTo(expected);
    }

    @Test
    void doesNotCombineTheOperationsOfOneGrantWithTheKeysOfAnother() {
        AccessPolicy policy = new AccessPolicy(
                List.of(Grant.parse("slot=1 label=web-1"), Grant.parse("slot=1 label=tmp-* allow=destroy")),
                Rates.UNLIMITED);

        assertThat(policy.permits(Right.SIGN, SLOT, KEY)).isTrue();
        assertThat(policy.permits(Right.DESTROY, SLOT, KEY)).isFalse();
        assertThat(policy.seesAllObjects(SLOT)).isFalse();
        assertThat(policy.sees(new SlotId(65))).isFalse();
        assertThat(AccessPolicy.NONE.sees(SLOT)).isFalse();
    }

    @Test
    void isUnrestrictedOnlyWithEverySlotAndOperationAndNoRate() {
        assertThat(AccessPolicy.UNRESTRICTED.isUnrestricted()).isTrue();
        assertThat(AccessPolicy.unrestricted(SlotSet.of(List.of(1))).isUnrestricted())
                .isFalse();
        assertThat(new AccessPolicy(AccessPolicy.UNRESTRICTED.grants(), new Rates(1, 0)).isUnrestricted())
                .isFalse();
        assertThat(new AccessPolicy(List.of(Grant.parse("slot=all keys=all allow=use,create,destroy")), Rates.UNLIMITED)
                        .isUnrestricted())
                .isFalse();
    }

    @Test
    void limitsGrantsAndValues() {
        List<Grant> grants = IntStream.rangeClosed(0, AccessPolicy.MAX_GRANTS)
                .mapToObj(i -> Grant.parse("slot=0 label=k" + i))
                .toList();
        String longest = "slot=0 label=" + "x".repeat(KeyCondition.MAX_VALUE_BYTES);

        assertThat(new AccessPolicy(grants.subList(1, grants.size()), Rates.UNLIMITED).grants())
                .hasSize(AccessPolicy.MAX_GRANTS);
        assertThatIllegalArgumentException().isThrownBy(() -> new AccessPolicy(grants, Rates.UNLIMITED));
        assertThat(Grant.parse(longest).keys()).hasSize(1);
        assertThatIllegalArgumentException().isThrownBy(() -> Grant.parse(longest + "x"));
    }
}
