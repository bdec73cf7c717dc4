package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Pkcs11Uri;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.RecentKeyUse;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyScan;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.OpenSshKey;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.CertificateEntry;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.route.Route;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists and shows keys. */
final class KeyDetailResource {
    private final KeyRoutes routes;

    KeyDetailResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.LIST, call -> new KeyListing(call.keys(), call.request()).list()),
                routes.direct(KeyApi.SHOW, this::show));
    }

    private KeyDetails show(KeyCall<Empty> call) {
        KeyService keys = call.keys();
        Key key = call.key();
        Key.Version version = key.selectedVersion();
        List<TokenObject> objects = version.handles().stream().map(keys::object).toList();
        TokenObject main = objects.getFirst();
        KeyEntry entry = KeyRecords.entry(keys, key, version);
        List<RecentKeyUse> histories = call.histories(version);
        List<KeyDetails.RecentUser> users = KeyRecords.users(histories).stream()
                .map(KeyDetailResource::user)
                .toList();
        Optional<String> device =
                keys.device().filter(_ -> main.holdsKeyMaterial()).map(DeviceBinding::name);
        Optional<List<RegisteredApplication>> permitted = call.permitted(main.attributes());
        return new KeyDetails(
                keys.slot().value(),
                keys.tokenLabel(),
                entry,
                KeyRecords.state(
                        main.handle(),
                        version.status(),
                        entry.availability(),
                        keys.time().millis(),
                        null),
                key.versions().stream().map(Key.Version::state).distinct().toList(),
                KeyConstraintResource.of(key),
                objects.stream().map(KeyRecords::whole).toList(),
                device.map(it -> "device " + it).orElse("the cluster"),
                key.owner().map(Owner::text).orElse(null),
                key.origin(),
                new KeyDescription(version).protection(device.isPresent()),
                new KeyDescription(version).mechanisms(),
                ManagedObject.uniqueId(key.selecting(version)),
                key.permanentName().orElse(null),
                AwsPolicy.of(main.attributes()).map(AwsPolicy::word).orElse(null),
                version.main()
                        .aliasOf()
                        .flatMap(uid -> keys.lookUp(new KeySelector.WithUid(uid)))
                        .map(Key::name)
                        .orElse(null),
                Pkcs11Uri.of(
                        keys.tokenLabel(), main.attributes(), version.main().isKey() && !hasOwnLabel(keys, main)),
                main.publicKeyPem().orElse(null),
                OpenSshKey.of(main).orElse(null),
                objects.stream()
                        .filter(it -> it.is(ObjectClass.CERTIFICATE))
                        .flatMap(it -> ParsedCertificate.of(it).map(parsed -> certificate(it, parsed, main)).stream())
                        .toList(),
                days(histories, keys.time().today()),
                users,
                permitted.map(KeyDetailResource::names).orElse(null),
                names(permitted.orElse(List.of()).stream()
                        .filter(it -> mayOnlyAsk(it.policy(), keys.slot(), key, main.attributes()))
                        .toList()),
                loss(call.keys(), objects, version, entry, users)
                        + device.map(it -> " Unless it was adopted, it is destroyed in device " + Wording.quote(it)
                                        + " too.")
                                .orElse(""));
    }

    private static List<String> names(List<RegisteredApplication> applications) {
        return applications.stream().map(RegisteredApplication::name).toList();
    }

    private static boolean mayOnlyAsk(AccessPolicy policy, SlotId slot, Key key, Attributes object) {
        return key.constraints().needsApproval()
                || !(policy.permitsOneOf(Right.USE, slot, object) || policy.permits(Right.EXPORT, slot, object));
    }

    private static boolean hasOwnLabel(KeyService keys, TokenObject main) {
        return !main.label().isEmpty()
                && KeyScan.labelled(keys, main.label(), FoundObjects.START, 2, Stream::of)
                                .items()
                                .size()
                        == 1;
    }

    private static KeyDetails.RecentUser user(UseTally count) {
        KeyUser user = count.last().user();
        return new KeyDetails.RecentUser(
                user.name(), KeyRecords.kind(user), count.uses(), KeyRecords.time(count.last()));
    }

    private static CertificateEntry certificate(TokenObject object, ParsedCertificate parsed, TokenObject key) {
        X509Certificate certificate = parsed.x509();
        return new CertificateEntry(
                KeyWording.handle(object.handle()),
                object.label(),
                parsed.subject(),
                certificate.getIssuerX500Principal().toString(),
                certificate.getSerialNumber().toString(16),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                object.equals(key) || parsed.publicKey().equals(key.publicKey()),
                parsed.pem());
    }

    private static List<KeyDetails.UsesOfDay> days(List<RecentKeyUse> histories, LocalDate today) {
        return today.minusDays(UsageLimits.MAX_DAYS - 1)
                .datesUntil(today.plusDays(1))
                .map(date -> {
                    int day = Math.toIntExact(date.toEpochDay());
                    return new KeyDetails.UsesOfDay(
                            date.toString(),
                            histories.stream()
                                    .mapToLong(it -> it.days().between(day, day))
                                    .sum());
                })
                .toList();
    }

    private static String loss(
            KeyService keys,
            List<TokenObject> objects,
            Key.Version version,
            KeyEntry entry,
            List<KeyDetails.RecentUser> users) {
        return "This destroys " + KeyRecords.partsInWords(objects) + (version.hasCopies() ? ", and its copies," : "")
                + " on all nodes. " + DeletedKeyResource.undoing(keys)
                + (new KeyDescription(version).recoversData()
                        ? " Anything that only this key can decrypt, unwrap or derive is lost too."
                        : "")
                + (objects.getFirst().isKey() ? " " + use(entry, users) : "");
    }

    private static String use(KeyEntry key, List<KeyDetails.RecentUser> users) {
        if (key.lastUsedAt() == null) {
            return "No use of it has been recorded.";
        }
        List<String> names = users.stream()
                .map(user -> user.kind() + " " + Wording.quote(Wording.operator(user.name())) + " ("
                        + minute(user.lastUsedAt()) + ")")
                .toList();
        return "It has " + Wording.count(key.uses(), "recorded use") + ", most recently by "
                + (names.isEmpty()
                        ? Wording.quote(Wording.operator(String.valueOf(key.lastUsedBy()))) + " ("
                                + minute(key.lastUsedAt()) + ")"
                        : KeyWording.list(names))
                + ".";
    }

    private static String minute(Instant instant) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT)
                .format(instant.atOffset(ZoneOffset.UTC));
    }
}
