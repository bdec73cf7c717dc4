package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.Samples.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each known way to extract a key indirectly, and the rule that stops it. */
final class KeyPolicyTest {
    private static final Attributes WRAPPING = generated(AttributeType.WRAP, AttributeType.UNWRAP);
    private static final Attributes SECRET = generated(AttributeType.DECRYPT, AttributeType.EXTRACTABLE);

    private static Attributes generated(AttributeType... flags) {
        Attributes.Builder template = Attributes.builder().put(AttributeType.VALUE_LEN, 32);
        for (AttributeType flag : flags) {
            template.put(flag, true);
        }
        return done(ObjectRules.generatedSecretKey(Mechanism.AES_KEY_GEN, Template.of(template.build())));
    }

    private static Attributes with(Attributes object, AttributeType flag, boolean value) {
        return object.toBuilder().put(flag, value).build();
    }

    @Test
    void wrapsUnderWrapOnlyKeysAndUnwrapsAsSensitive() {
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, WRAPPING, Mechanism.AES_KEY_WRAP))
                .isEmpty();
        assertThat(KeyPolicy.STRICT.checkUnwrap(SECRET, WRAPPING, Mechanism.AES_KEY_WRAP))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ENCRYPT", "DECRYPT", "SIGN", "VERIFY", "DERIVE"})
    void wrapsSensitiveKeysOnlyUnderWrapOnlyKeys(AttributeType other) {
        Attributes versatile = with(WRAPPING, other, true);
        Attributes trusted = with(versatile, AttributeType.TRUSTED, true);
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, versatile, Mechanism.AES_KEY_WRAP))
                .contains(KeyRule.WRAPPING_KEY_HAS_OTHER_USES);
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, trusted, Mechanism.AES_KEY_WRAP))
                .contains(KeyRule.WRAPPING_KEY_HAS_OTHER_USES);
        assertThat(KeyPolicy.STRICT.checkWrap(
                        with(SECRET, AttributeType.SENSITIVE, false), versatile, Mechanism.AES_KEY_WRAP))
                .isEmpty();
    }

    @Test
    void aKeyThatWrapsCannotHideThatItDecrypted() {
        Attributes versatile = with(WRAPPING, AttributeType.DECRYPT, true);
        assertThat(KeyPolicy.STRICT.checkChange(versatile, WRAPPING)).contains(KeyRule.WRAPPING_KEY_HIDES_USE);
        Attributes both = with(versatile, AttributeType.ENCRYPT, true);
        assertThat(KeyPolicy.STRICT.checkChange(both, versatile)).isEmpty();
        Attributes retired = with(with(versatile, AttributeType.WRAP, false), AttributeType.UNWRAP, false);
        assertThat(KeyPolicy.STRICT.checkChange(versatile, retired)).isEmpty();
        assertThat(KeyPolicy.STRICT.checkChange(retired, versatile)).contains(KeyRule.KEY_GAINS_USE);
    }

    @Test
    void refusesToExportRelatedKeys() {
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, WRAPPING, Mechanism.AES_GCM))
                .contains(KeyRule.WEAK_WRAP_MECHANISM);
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, WRAPPING, Mechanism.AES_CCM))
                .contains(KeyRule.WEAK_WRAP_MECHANISM);
        assertThat(KeyPolicy.STRICT.checkUnwrap(SECRET, WRAPPING, Mechanism.AES_GCM))
                .as("what left before")
                .isEmpty();
    }

    @Test
    void wrappingFirstAndDecryptingLaterIsRefused() {
        Attributes retired = with(with(WRAPPING, AttributeType.WRAP, false), AttributeType.UNWRAP, false);
        assertThat(KeyPolicy.STRICT.checkChange(WRAPPING, retired)).isEmpty();
        assertThat(KeyPolicy.STRICT.checkChange(retired, with(retired, AttributeType.DECRYPT, true)))
                .contains(KeyRule.KEY_GAINS_USE);
        assertThat(KeyPolicy.STRICT.checkChange(SECRET, with(SECRET, AttributeType.WRAP, true)))
                .contains(KeyRule.KEY_GAINS_USE);
    }

    @Test
    void refusesToWrapUnderAKeyThatMayBeKnownOutside() {
        Attributes brought = done(ObjectRules.created(Template.of(
                Attributes.builder()
                        .put(ObjectClass.SECRET_KEY)
                        .put(KeyType.AES)
                        .put(AttributeType.WRAP, true)
                        .build(),
                Map.of(AttributeType.VALUE, new HeapSecret(32)))));
        Attributes publicKey = with(Samples.object(Kind.RSA_PUBLIC), AttributeType.WRAP, true);
        Attributes couldLeave = generated(AttributeType.WRAP, AttributeType.EXTRACTABLE);
        Attributes noLongerCould = with(couldLeave, AttributeType.EXTRACTABLE, false);
        for (Attributes wrappingKey : new Attributes[] {brought, couldLeave, noLongerCould}) {
            assertThat(KeyPolicy.STRICT.checkWrap(SECRET, wrappingKey, Mechanism.AES_KEY_WRAP))
                    .contains(KeyRule.WRAPPING_KEY_NOT_TRUSTED);
        }
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, publicKey, Mechanism.RSA_PKCS_OAEP))
                .contains(KeyRule.WRAPPING_KEY_NOT_TRUSTED);
        Attributes trusted = with(publicKey, AttributeType.TRUSTED, true);
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, trusted, Mechanism.RSA_PKCS_OAEP))
                .isEmpty();
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, trusted, Mechanism.RSA_PKCS))
                .contains(KeyRule.WEAK_WRAP_MECHANISM);
        Attributes readable = with(SECRET, AttributeType.SENSITIVE, false);
        assertThat(KeyPolicy.STRICT.checkWrap(readable, publicKey, Mechanism.RSA_PKCS))
                .as("it may be read anyway")
                .isEmpty();
    }

    @Test
    void aTrustedKeyThatIsOrWasExtractableWrapsNoSensitiveKey() {
        Attributes extractable =
                with(generated(AttributeType.WRAP, AttributeType.EXTRACTABLE), AttributeType.TRUSTED, true);
        Attributes formerly = with(extractable, AttributeType.EXTRACTABLE, false);
        Attributes imported = with(extractable, AttributeType.LOCAL, false);
        for (Attributes trusted : new Attributes[] {extractable, formerly, imported}) {
            assertThat(KeyPolicy.STRICT.checkWrap(SECRET, trusted, Mechanism.AES_KEY_WRAP))
                    .contains(KeyRule.WRAPPING_KEY_EXTRACTABLE);
            assertThat(KeyPolicy.STRICT.checkUnwrap(SECRET, trusted, Mechanism.AES_CBC_PAD))
                    .as("keys that it wrapped earlier stay protected")
                    .contains(KeyRule.WEAK_UNWRAP_MECHANISM);
        }
        Attributes unextractable = with(imported, AttributeType.EXTRACTABLE, false);
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, unextractable, Mechanism.AES_KEY_WRAP))
                .isEmpty();
        assertThat(KeyPolicy.STRICT.checkChange(imported, unextractable))
                .contains(KeyRule.TRUSTED_KEY_HIDES_EXTRACTABLE);
        assertThat(KeyPolicy.STRICT.checkChange(imported, with(unextractable, AttributeType.WRAP, false)))
                .isEmpty();
    }

    @Test
    void aKeyDoesNotComeBackReadable() {
        Attributes readable = with(SECRET, AttributeType.SENSITIVE, false);
        assertThat(KeyPolicy.STRICT.checkUnwrap(readable, WRAPPING, Mechanism.AES_KEY_WRAP))
                .contains(KeyRule.UNWRAPPED_KEY_READABLE);
        Attributes closed = with(readable, AttributeType.EXTRACTABLE, false);
        assertThat(KeyPolicy.STRICT.checkUnwrap(closed, WRAPPING, Mechanism.AES_KEY_WRAP))
                .as("as pkcs11-tool asks for it")
                .isEmpty();
    }

    @Test
    void paddingRevealsNothingAboutAWrappedKey() {
        assertThat(KeyPolicy.STRICT.checkWrap(SECRET, WRAPPING, Mechanism.AES_CBC_PAD))
                .contains(KeyRule.WEAK_WRAP_MECHANISM);
        assertThat(KeyPolicy.STRICT.checkUnwrap(SECRET, WRAPPING, Mechanism.AES_CBC_PAD))
                .contains(KeyRule.WEAK_UNWRAP_MECHANISM);
    }

    @Test
    void everyMechanismThatWrapsEitherIsTightOrWrapsNoSecret() {
        Attributes trusted = with(WRAPPING, AttributeType.TRUSTED, true);
        assertThat(Mechanism.values())
                .filteredOn(mechanism -> mechanism.does(Operation.WRAP)
                        && KeyPolicy.STRICT
                                .checkWrap(SECRET, trusted, mechanism)
                                .isEmpty())
                .containsExactlyInAnyOrder(
                        Mechanism.RSA_PKCS_OAEP,
                        Mechanism.RSA_AES_KEY_WRAP,
                        Mechanism.AES_KEY_WRAP,
                        Mechanism.AES_KEY_WRAP_KWP);
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsDocumentedWithItsReturnValue(KeyRule rule) throws IOException {
        assertThat(Files.readAllLines(Repository.resolve("docs/concepts/key-policy.md")))
                .anyMatch(line -> line.startsWith("| `" + rule.wireName() + "` | `CKR_" + rule.fault() + "` |"));
    }

    @Test
    void compatiblePolicyAddsNoRules() {
        Attributes both = with(WRAPPING, AttributeType.DECRYPT, true);
        Attributes readable = with(SECRET, AttributeType.SENSITIVE, false);
        assertThat(KeyPolicy.COMPATIBLE.checkChange(WRAPPING, both)).isEmpty();
        assertThat(KeyPolicy.COMPATIBLE.checkWrap(SECRET, both, Mechanism.AES_CBC_PAD))
                .isEmpty();
        assertThat(KeyPolicy.COMPATIBLE.checkUnwrap(readable, both, Mechanism.AES_CBC_PAD))
                .isEmpty();
    }
}
