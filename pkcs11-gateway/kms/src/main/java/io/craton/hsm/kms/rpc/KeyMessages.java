package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.kms.rpc.v1.KeyOptions;
import io.craton.hsm.kms.rpc.v1.KeyVersion;
import io.craton.hsm.kms.rpc.v1.Purpose;
import io.craton.hsm.kms.rpc.v1.Tag;
import java.time.LocalDate;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Translates between keys and the messages that describe them. */
final class KeyMessages {
    private KeyMessages() {}

    static Message of(KeyService keys, Key key) {
        io.craton.hsm.kms.rpc.v1.Key.Builder message = summary(keys, key);
        key.versions().forEach(version -> message.addVersions(of(version, keys.availability(version))));
        return message.build();
    }

    /** Without the versions, of which a page of keys can have too many. */
    static io.craton.hsm.kms.rpc.v1.Key.Builder summary(KeyService keys, Key key) {
        KeyDescription current = new KeyDescription(key.current());
        return io.craton.hsm.kms.rpc.v1.Key.newBuilder()
                .setName(key.name())
                .setUid(key.uid())
                .setType(type(current))
                .setCurrentVersion(key.current().number())
                .setState(key.state().word())
                .setAvailability(of(keys.availability(key)))
                .addAllUsages(current.usages())
                .setWrappable(current.main().isExtractable())
                .setReadable(key.main().isReadable())
                .addAllTags(key.tags().entrySet().stream()
                        .map(it -> Tag.newBuilder()
                                .setName(it.getKey())
                                .setValue(it.getValue())
                                .build())
                        .toList());
    }

    private static io.craton.hsm.kms.rpc.v1.Availability of(Availability now) {
        return io.craton.hsm.kms.rpc.v1.Availability.newBuilder()
                .setLevel(now.level().word())
                .addAllReasons(now.reasonWords())
                .addAllRefused(
                        now.refused().stream().map(LimitedOperation::label).toList())
                .build();
    }

    private static String type(KeyDescription version) {
        if (version.type().isPresent()) {
            return KeySpec.nameOf(version.main().attributes());
        }
        return version.main().is(ObjectClass.DATA) ? "secret" : version.kind();
    }

    private static KeyVersion of(Key.Version version, Availability now) {
        KeyVersion.Builder message = KeyVersion.newBuilder()
                .setVersion(version.number())
                .setStage(KeyWording.word(version.stage()))
                .setState(version.state().word())
                .setAvailability(of(now))
                .setId(version.id().toHex());
        version.totals().created().ifPresent(it -> message.setCreateTime(Timestamps.fromMillis(it.atMillis())));
        return message.build();
    }

    static KeyProperties properties(RpcCall call, KeyOptions options) {
        if (options.getPurposesList().contains(Purpose.PURPOSE_UNSPECIFIED)) {
            throw Refusal.malformed("The field purposes must not contain PURPOSE_UNSPECIFIED.");
        }
        KeyProperties properties = KeyProperties.DEFAULT
                .withPurposes(options.getPurposesList().stream()
                        .map(it -> KeyPurpose.valueOf(it.name()))
                        .collect(Collectors.toSet()))
                .bound()
                .withExposure(options.getWrappable() ? KeyProperties.Exposure.WRAPPED : KeyProperties.Exposure.NONE)
                .withTags(tags(options))
                .withDates(given(options.getValidFrom()), given(options.getValidUntil()));
        if (!options.getValidUntil().isEmpty()
                && LocalDate.parse(options.getValidUntil())
                        .isBefore(call.keys().time().today())) {
            throw Refusal.malformed("The field valid_until must not be in the past.");
        }
        return properties;
    }

    private static Map<String, String> tags(KeyOptions options) {
        return options.getTagsList().stream().collect(Collectors.toMap(Tag::getName, Tag::getValue, (_, _) -> {
            throw Refusal.malformed("A tag must not be given twice.");
        }));
    }

    private static @Nullable String given(String text) {
        return text.isEmpty() ? null : text;
    }
}
