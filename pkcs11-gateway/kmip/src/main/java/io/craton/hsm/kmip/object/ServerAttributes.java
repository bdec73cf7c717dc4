package io.craton.hsm.kmip.object;

import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.ProtectionStorageMask;
import io.craton.hsm.kmip.ttlv.value.RngAlgorithm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the attributes that follow from what the token knows about an object. */
record ServerAttributes(KeyService keys, KmipObject object) {
    /** How long a client may use a fetched key before it asks again. Nothing can enforce this. */
    private static final Duration LEASE = Duration.ofHours(1);

    /** Facts override recorded attributes, which override defaults. */
    List<Ttlv> with(List<Ttlv> recorded) {
        List<Ttlv> all = facts();
        Stream.concat(recorded.stream().filter(this::isShown), defaults().stream())
                .forEach(it -> {
                    boolean isKnown = AttributeTable.is(it.tag(), AttributeTable.Trait.MULTIPLE)
                            ? it.is(Tag.LINK) && all.contains(it)
                            : all.stream().anyMatch(other -> other.is(it.tag()));
                    if (!isKnown) {
                        all.add(it);
                    }
                });
        all.removeIf(it -> it.is(Tag.ARCHIVE_DATE) && !object.stored().isArchived());
        return List.copyOf(all);
    }

    /** A PKCS#11 application can store any metadata, which must not look like a restriction of a key. */
    private boolean isShown(Ttlv item) {
        boolean isConstraint = item.is(Tag.PROTECT_STOP_DATE) || item.is(Tag.PROCESS_START_DATE);
        return !RecordedAttributes.isNote(item)
                && !item.is(Tag.USAGE_LIMITS)
                && !(isConstraint && object.stored().object().isKey());
    }

    private List<Ttlv> facts() {
        ManagedObject stored = object.stored();
        List<Ttlv> facts = new ArrayList<>(List.of(
                object.identifier(),
                Tag.SHORT_UNIQUE_IDENTIFIER.of(HexFormat.of().parseHex(stored.uniqueId())),
                object.type().item(),
                object.shownState().item(),
                date(Tag.INITIAL_DATE, stored.hit().createdMillis()),
                date(Tag.LAST_CHANGE_DATE, lastChangeMillis()),
                Tag.FRESH.of(object.isFresh()),
                Tag.SENSITIVE.of(stored.isSensitive()),
                Tag.ALWAYS_SENSITIVE.of(stored.wasAlwaysSensitive()),
                Tag.EXTRACTABLE.of(stored.isExtractable()),
                Tag.NEVER_EXTRACTABLE.of(stored.wasNeverExtractable()),
                Tag.DIGEST.of(HashingAlgorithm.SHA_256.item()),
                Tag.LEASE_TIME.of(LEASE),
                ProtectionStorageMask.of(keys.device().isPresent()
                                && stored.objectClass().holdsKeyMaterial())
                        .item()));
        stored.startMillis().ifPresent(it -> facts.add(date(Tag.ACTIVATION_DATE, it)));
        stored.endMillis().ifPresent(it -> facts.add(date(Tag.DEACTIVATION_DATE, it)));
        stored.changedTo(KeyState.COMPROMISED).ifPresent(it -> facts.add(date(Tag.COMPROMISE_DATE, it)));

        VersionConstraints constraints = stored.constraints();
        if (constraints.expiresMillis() != VersionConstraints.NEVER) {
            facts.add(date(Tag.PROTECT_STOP_DATE, constraints.expiresMillis()));
        }
        if (constraints.processStartMillis() != VersionConstraints.ALWAYS) {
            facts.add(date(Tag.PROCESS_START_DATE, constraints.processStartMillis()));
        }
        if (stored.object().isKey()) {
            int given = object.recorded(Tag.CRYPTOGRAPHIC_USAGE_MASK)
                    .map(Ttlv::integer)
                    .orElse(0);
            facts.add(Tag.CRYPTOGRAPHIC_USAGE_MASK.of(stored.isStoredOnly() ? given : UsageMask.of(stored, given)));
        }
        if (stored.objectClass() == ObjectClass.CERTIFICATE) {
            ParsedCertificate.of(keys.object(stored.handle()))
                    .ifPresent(it -> facts.addAll(CertificateAttributes.of(it)));
        }
        return facts;
    }

    private long lastChangeMillis() {
        long ofAttributes = object.recorded(Tag.LAST_CHANGE_DATE)
                .map(it -> it.time().toEpochMilli())
                .orElse(object.stored().hit().createdMillis());
        return Math.max(
                ofAttributes,
                object.stored()
                        .status()
                        .record()
                        .last()
                        .map(StateChange::atMillis)
                        .orElse(0L));
    }

    private List<Ttlv> defaults() {
        ManagedObject stored = object.stored();
        List<Ttlv> defaults = new ArrayList<>(links());
        object.form()
                .flatMap(it -> it.find(Tag.KEY_BLOCK))
                .flatMap(it -> it.find(Tag.KEY_FORMAT_TYPE))
                .ifPresent(defaults::add);
        object.spec().ifPresent(spec -> {
            defaults.addAll(KeyAlgorithms.attributes(spec));
            defaults.add(ObjectValue.defaultFormat(stored.objectClass(), spec));
        });

        if (stored.isGenerated()) {
            defaults.add(date(Tag.ORIGINAL_CREATION_DATE, stored.hit().createdMillis()));
            defaults.add(Tag.RANDOM_NUMBER_GENERATOR.of(
                    (keys.device().isPresent() ? RngAlgorithm.UNSPECIFIED : RngAlgorithm.DRBG).item()));
        }
        return defaults;
    }

    private List<Ttlv> links() {
        ManagedObject stored = object.stored();
        LinkType toHalf =
                object.type() == ObjectType.PRIVATE_KEY ? LinkType.PUBLIC_KEY_LINK : LinkType.PRIVATE_KEY_LINK;
        return Stream.of(
                        stored.otherHalf().map(it -> KmipObject.linkTo(toHalf, it)),
                        stored.counterpart(-1).map(it -> KmipObject.linkTo(LinkType.REPLACED_OBJECT_LINK, it)),
                        stored.counterpart(1).map(it -> KmipObject.linkTo(LinkType.REPLACEMENT_OBJECT_LINK, it)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Ttlv date(Tag tag, long millis) {
        return tag.of(Instant.ofEpochMilli(millis));
    }
}
