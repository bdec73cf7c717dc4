package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.file.KeyFileException;
import io.craton.hsm.keys.file.KeyFileFormat;
import io.craton.hsm.keys.file.KeyFileWriter;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Exports a key and its certificates to a file. It reads the key as C_GetAttributeValue does, so it reveals nothing
 * that the same session could not read through PKCS#11.
 */
public final class KeyExportResource {
    /** The password of a stolen file can be guessed without a limit. */
    static final int MIN_PASSWORD_CHARS = 12;

    private static final int MAX_CHAIN = 8;
    private static final List<AttributeType> MATERIAL = Arrays.stream(AttributeType.values())
            .filter(AttributeType::isKeyMaterial)
            .toList();

    /**
     * @param format pem, pkcs8, pkcs12 or jks
     * @param password encrypts the file; not needed for certificates in PEM
     * @param certificatesOnly leaves out the private key, which then need not be exportable
     */
    record ExportRequest(
            String format, @Nullable Pin password, @Nullable Boolean certificatesOnly) implements Route.OnRecord {}

    /** @param file in Base64 */
    record Exported(String file, String words) implements Route.NotCached {}

    /** What goes into the file. */
    private record Contents(ObjectSummary main, boolean hasKey, List<Octets> chain, KeyFileFormat format) {
        String inWords() {
            String certificates = ChangeSummary.count(chain.size(), "certificate");
            String object = ObjectView.of(main).inWords();
            return hasKey
                    ? object + (chain.isEmpty() ? "" : " with " + certificates)
                    : KeyGroup.is(main, ObjectClass.CERTIFICATE) ? certificates : certificates + " of " + object;
        }
    }

    private final NodeAccess node;
    private final TokenSessions sessions;

    public KeyExportResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                        AdminOperation.KEY_EXPORT,
                        ExportRequest.class,
                        Exported.class,
                        call -> TokenAccess.of(
                                node,
                                sessions,
                                call,
                                access -> contents(access, call)
                                        .then(contents -> export(access, contents, call.request()))))
                .describedBy(call -> TokenAccess.of(
                        node,
                        sessions,
                        call,
                        access -> contents(access, call)
                                .then(contents -> TokenWords.describe(
                                        node,
                                        access.slot(),
                                        call,
                                        token -> "Export " + contents.inWords() + " from " + token.name() + " to a file"
                                                + (contents.hasKey() ? "; the HSM cannot control the copy" : ""))))));
    }

    private static RouteResult<Contents> contents(TokenAccess access, ApiCall<ExportRequest> call) {
        ExportRequest request = call.request();
        Optional<KeyFileFormat> format = Arrays.stream(KeyFileFormat.values())
                .filter(it -> ObjectView.word(it).equals(request.format()))
                .findFirst();
        if (format.isEmpty()) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "The format must be pem, pkcs8, pkcs12 or jks.");
        }
        return access.object(call.parameter("key")).then(key -> {
            boolean hasKey = !Boolean.TRUE.equals(request.certificatesOnly())
                    && key.attributes()
                            .objectClass()
                            .filter(ObjectClass::holdsKeyMaterial)
                            .isPresent();
            return (hasKey ? ExportRules.check(access, key) : RouteResult.of(true))
                    .then(_ -> chain(access, key))
                    .then(chain -> fitting(new Contents(key, hasKey, chain, format.get()), request));
        });
    }

    private static RouteResult<Contents> fitting(Contents contents, ExportRequest request) {
        Optional<String> mismatch = KeyFileWriter.mismatch(
                contents.format(),
                contents.main().attributes().objectClass().filter(_ -> contents.hasKey()),
                contents.chain().size());
        if (mismatch.isPresent()) {
            return RouteResult.refused(ProblemKind.CONFLICT, "The key cannot be exported: " + mismatch.get() + ".");
        }
        if (contents.hasKey() || contents.format() != KeyFileFormat.PEM) {
            if (request.password() == null) {
                return RouteResult.refused(ProblemKind.PASSWORD_NEEDED, "The file needs a password.");
            }
            if (request.password().length() < MIN_PASSWORD_CHARS) {
                return RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The password must have at least " + MIN_PASSWORD_CHARS + " characters.");
            }
        }
        return RouteResult.of(
                contents.format() == KeyFileFormat.PKCS8
                        ? new Contents(contents.main(), true, List.of(), KeyFileFormat.PKCS8)
                        : contents);
    }

    /** The newest certificate of the key, and its issuers as far as the token has them. */
    private static RouteResult<List<Octets>> chain(TokenAccess access, ObjectSummary key) {
        return access.groupOf(key).then(group -> {
            List<ObjectSummary> own =
                    KeyGroup.is(key, ObjectClass.CERTIFICATE) ? List.of(key) : group.all(ObjectClass.CERTIFICATE);
            return chain(access, own, new ArrayList<>());
        });
    }

    private static RouteResult<List<Octets>> chain(
            TokenAccess access, List<ObjectSummary> candidates, List<Octets> chain) {
        if (candidates.isEmpty() || chain.size() == MAX_CHAIN) {
            return RouteResult.of(chain);
        }
        return access.object(candidates.getLast().object()).then(certificate -> {
            Octets value = KeyGroup.bytes(certificate, AttributeType.VALUE);
            Octets issuer = KeyGroup.bytes(certificate, AttributeType.ISSUER);
            if (value.isEmpty() || chain.contains(value)) {
                return RouteResult.of(chain);
            }
            chain.add(value);
            if (issuer.isEmpty() || issuer.equals(KeyGroup.bytes(certificate, AttributeType.SUBJECT))) {
                return RouteResult.of(chain);
            }
            Attributes wanted = Attributes.builder()
                    .put(ObjectClass.CERTIFICATE)
                    .put(AttributeType.SUBJECT, issuer)
                    .build();
            return access.search(wanted, "").then(found -> chain(access, found.entries(), chain));
        });
    }

    private static RouteResult<Exported> export(TokenAccess access, Contents contents, ExportRequest request) {
        if (!contents.hasKey()) {
            return write(contents, Optional.empty(), request);
        }
        // The key may have been suspended or limited while it was read and encrypted.
        return withMaterial(access, contents.main(), key -> write(contents, Optional.of(key), request))
                .then(file -> access.object(contents.main().object())
                        .then(now -> ExportRules.check(access, now))
                        .then(_ -> RouteResult.of(file)));
    }

    private static <R> RouteResult<R> withMaterial(
            TokenAccess access, ObjectSummary key, Function<Template, RouteResult<R>> next) {
        return access.ask(session -> new HsmRequest.GetAttributes(session, key.object(), MATERIAL))
                .then(answers -> {
                    Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
                    for (int i = 0; i < answers.size(); i++) {
                        if (answers.get(i) instanceof AttributeAnswer.Material(Secret value)) {
                            material.put(MATERIAL.get(i), value);
                        }
                    }
                    try (Template whole = Template.of(key.attributes(), material)) {
                        return material.isEmpty()
                                ? RouteResult.refused(
                                        ProblemKind.CONFLICT,
                                        "The key cannot be exported: the token does not reveal its value. In approved"
                                                + " mode, this applies to keys that were created in standard mode.")
                                : next.apply(whole);
                    }
                });
    }

    private static RouteResult<Exported> write(Contents contents, Optional<Template> key, ExportRequest request) {
        char[] password =
                request.password() == null ? new char[0] : request.password().copy();
        String label = KeyEntry.label(contents.main());
        try {
            byte[] file = new KeyFileWriter(label.isEmpty() ? "key" : label, key, contents.chain())
                    .write(contents.format(), password);
            return RouteResult.of(
                    new Exported(Base64.getEncoder().encodeToString(file), "Exported " + contents.inWords() + "."));
        } catch (KeyFileException e) {
            return RouteResult.refused(ProblemKind.CONFLICT, "The key cannot be exported: " + e.getMessage() + ".");
        } finally {
            Arrays.fill(password, '\0');
        }
    }
}
