package io.craton.hsm.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantOnApprovalTest {
    private static final SlotId SLOT = new SlotId(0);

    @Test
    void holdsBackOnlyTheUseAndExportOfItsOwnPrivateAndSecretKeys() {
        AccessPolicy policy = policy("keys=all allow=use,export,destroy", "label=release allow=on-approval");

        for (ObjectClass kind : new ObjectClass[] {ObjectClass.PRIVATE_KEY, ObjectClass.SECRET_KEY}) {
            assertThat(Stream.of(Right.values()).filter(it -> policy.permits(it, SLOT, object(kind, "release"))))
                    .containsExactly(Right.DESTROY, Right.ON_APPROVAL);
        }
        assertThat(policy.permits(Right.SIGN, SLOT, object(ObjectClass.PRIVATE_KEY, "test")))
                .isTrue();
        assertThat(policy.permits(Right.VERIFY, SLOT, object(ObjectClass.PUBLIC_KEY, "release")))
                .isTrue();
        assertThat(policy.permits(Right.EXPORT, SLOT, object(ObjectClass.DATA, "release")))
                .isTrue();
        assertThat(policy.permitsAllShared(Right.SIGN, SLOT)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "keys=all,                    label=release,               true",
        "label=rel*,                  label=release,               true",
        "label=r*,                    label=rel*,                  true",
        "label=release,               label=release class=private-key, true",
        "label=release,               label=release,               false",
        "label=release,               label=release*,              false",
        "label=release,               class=private-key,           false",
        "label=rel* class=private-key, label=release,              false"
    })
    void yieldsOnlyToAGrantForSomeOfItsKeys(String onApproval, String direct, boolean signs) {
        AccessPolicy policy = policy(onApproval + " allow=on-approval", direct + " allow=sign");

        assertThat(policy.permits(Right.SIGN, SLOT, object(ObjectClass.PRIVATE_KEY, "release")))
                .isEqualTo(signs);
    }

    @Test
    void restrictsAnApplicationThatMayDoEverythingElse() {
        Stream<String> grants = Stream.of(
                "slot=all keys=all allow=use,export,create,destroy,lifecycle,so",
                "slot=0 label=release allow=on-approval");

        assertThat(new AccessPolicy(grants.map(Grant::parse).toList(), Rates.UNLIMITED).isUnrestricted())
                .isFalse();
    }

    @Test
    void removingItWidensAccessOnlyWhereItHoldsARightBack() {
        Grant removed = grant("label=release allow=on-approval");

        assertThat(policy("label=release allow=use,on-approval").isWidenedByRemoving(removed))
                .isTrue();
        assertThat(policy("keys=all allow=export", "label=release allow=on-approval")
                        .isWidenedByRemoving(removed))
                .isTrue();
        assertThat(policy("label=release allow=on-approval,destroy", "label=test allow=use")
                        .isWidenedByRemoving(removed))
                .isFalse();
        assertThat(policy("label=release allow=use,on-approval")
                        .isWidenedByRemoving(grant("label=release allow=use,on-approval")))
                .isFalse();
    }

    @Test
    void isNotDescribedAsAUse() {
        assertThat(grant("label=release allow=use,on-approval").describe(_ -> "token t"))
                .isEqualTo("Request approval to use keys with label \"release\" in token t");
    }

    private static Grant grant(String text) {
        return Grant.parse("slot=0 " + text);
    }

    private static AccessPolicy policy(String... grants) {
        return new AccessPolicy(
                Stream.of(grants).map(GrantOnApprovalTest::grant).toList(), Rates.UNLIMITED);
    }

    private static Attributes object(ObjectClass kind, String label) {
        return Attributes.builder()
                .put(kind)
                .putText(AttributeType.LABEL, label)
                .build();
    }
}
