package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Input;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.encoding.SignatureScheme;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Signs certificate requests and self-signed certificates with the keys of a token. */
public final class KeyCertificateResource {
    private static final int DEFAULT_DAYS = 365;
    private static final int MAX_DAYS = 36_500;

    /**
     * @param subject a distinguished name (RFC 4514), such as {@code CN=www.example.com,O=Example}
     * @param names subject alternative names, separated by commas or white space
     */
    record CsrRequest(String subject, @Nullable String names) implements Route.OnRecord {}

    /** @param csr PEM */
    record Csr(String csr) {}

    /**
     * @param days the lifetime; default 365
     * @param authority whether the certificate is that of a root CA
     */
    record SelfSignRequest(
            String subject,
            @Nullable String names,
            @Nullable Integer days,
            @Nullable Boolean authority) implements Route.OnRecord {
        int lifetime() {
            return Objects.requireNonNullElse(days, DEFAULT_DAYS);
        }

        boolean isAuthority() {
            return Objects.requireNonNullElse(authority, false);
        }
    }

    /**
     * @param certificate PEM
     * @param object the handle of the new certificate object
     */
    record SelfSigned(String certificate, String object) {}

    /** A key that may sign, and the checked names of its certificate. */
    private record Holder(
            TokenAccess access,
            ObjectSummary key,
            SignatureScheme scheme,
            X500Principal subject,
            List<Octets> extensions) {
        byte[] publicKey() {
            return KeyGroup.bytes(key, AttributeType.PUBLIC_KEY_INFO).toByteArray();
        }

        RouteResult<byte[]> sign(byte[] toBeSigned) {
            KeyState state = KeyEntry.Circumstances.of(access.admin(), false).stateOf(key.attributes());
            if (state != KeyState.ACTIVE) {
                return RouteResult.refused(
                        ProblemKind.REFUSED, "This key is " + state.word() + ". Only an active key can sign.");
            }
            OperationSpec use = new OperationSpec(scheme.mechanism(), scheme.parameters(), key.object());
            return access.ask(session -> new HsmRequest.Sign(session, use, Input.of(toBeSigned)))
                    .then(signature -> RouteResult.of(scheme.signed(toBeSigned, signature)));
        }
    }

    private final NodeAccess node;
    private final TokenSessions sessions;

    public KeyCertificateResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.KEY_CSR,
                                CsrRequest.class,
                                Csr.class,
                                call -> requester(call).then(KeyCertificateResource::csr))
                        .describedBy(call -> requester(call)
                                .then(holder -> describe(
                                        holder,
                                        call,
                                        "Sign a certificate request",
                                        call.request().subject(),
                                        call.request().names()))),
                new Route<>(
                                AdminOperation.KEY_SELF_SIGN,
                                SelfSignRequest.class,
                                SelfSigned.class,
                                call -> issuer(call).then(holder -> selfSign(holder, call.request())))
                        .describedBy(call -> issuer(call)
                                .then(holder -> describe(
                                        holder,
                                        call,
                                        action(call.request()),
                                        call.request().subject(),
                                        call.request().names()))));
    }

    private static String action(SelfSignRequest request) {
        return "Issue a self-signed " + (request.isAuthority() ? "CA " : "") + "certificate of "
                + ChangeSummary.count(request.lifetime(), "day");
    }

    private RouteResult<ChangeSummary> describe(
            Holder holder, ApiCall<?> call, String action, String subject, @Nullable String names) {
        List<String> others = CertificateNames.split(names);
        return TokenWords.describe(
                node,
                holder.access().slot(),
                call,
                token -> action + " for " + ChangeSummary.quote(subject)
                        + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")")
                        + " with " + ObjectView.of(holder.key()).inWords() + " in " + token.name());
    }

    private RouteResult<Holder> requester(ApiCall<CsrRequest> call) {
        return holder(
                call,
                "certificate request",
                call.request().subject(),
                call.request().names());
    }

    private RouteResult<Holder> issuer(ApiCall<SelfSignRequest> call) {
        int days = call.request().lifetime();
        return days < 1 || days > MAX_DAYS
                ? RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST, "The lifetime must be between 1 and " + MAX_DAYS + " days.")
                : holder(
                        call,
                        "certificate",
                        call.request().subject(),
                        call.request().names());
    }

    private RouteResult<Holder> holder(ApiCall<?> call, String what, String subject, @Nullable String names) {
        return TokenAccess.withKey(
                node,
                sessions,
                call,
                (access, key) -> scheme(key, what)
                        .then(scheme -> CertificateNames.alternatives(CertificateNames.split(names))
                                .then(extensions -> CertificateNames.subject(subject)
                                        .then(name ->
                                                RouteResult.of(new Holder(access, key, scheme, name, extensions))))));
    }

    private static RouteResult<SignatureScheme> scheme(ObjectSummary key, String what) {
        if (!KeyGroup.is(key, ObjectClass.PRIVATE_KEY) || !key.attributes().flag(AttributeType.SIGN)) {
            return RouteResult.refused(ProblemKind.REFUSED, "A " + what + " needs a private key that may sign.");
        }
        if (key.attributes().flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return RouteResult.refused(
                    ProblemKind.REFUSED,
                    "This key needs the PIN for each use. Create the " + what + " through PKCS#11.");
        }
        return SignatureScheme.of(key.attributes())
                .map(RouteResult::of)
                .orElseGet(() -> RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST, "Keys of this type cannot sign a " + what + "."));
    }

    private static RouteResult<Csr> csr(Holder holder) {
        return holder.sign(CertificateWriter.request(holder.subject(), holder.publicKey(), holder.extensions()))
                .then(signed -> RouteResult.of(new Csr(PemText.of("CERTIFICATE REQUEST", signed))));
    }

    private static RouteResult<SelfSigned> selfSign(Holder holder, SelfSignRequest request) {
        List<Octets> extensions = new ArrayList<>(
                request.isAuthority()
                        ? List.of(Extensions.ROOT_AUTHORITY, Extensions.SIGNS_CERTIFICATES_AND_LISTS)
                        : List.of(Extensions.END_ENTITY));
        extensions.add(Extensions.subjectKey(holder.publicKey()));
        extensions.addAll(holder.extensions());
        Instant now = holder.access().admin().time().instant();
        CertificateWriter writer = new CertificateWriter(
                CertificateWriter.serial(ModuleRandom::fill),
                holder.scheme().algorithm(),
                holder.subject(),
                now.minus(StatementFormat.CLOCK_SKEW),
                now.plus(Duration.ofDays(request.lifetime())));
        return holder.sign(writer.toBeSigned(holder.subject(), holder.publicKey(), extensions))
                .then(signed -> store(holder, signed)
                        .then(object -> RouteResult.of(
                                new SelfSigned(PemText.of("CERTIFICATE", signed), KeyEntry.handle(object)))));
    }

    private static RouteResult<ObjectHandle> store(Holder holder, byte[] certificate) {
        try {
            Attributes object = KeyTemplates.certificate(certificate).toBuilder()
                    .put(AttributeType.TOKEN, true)
                    .put(AttributeType.LABEL, KeyGroup.bytes(holder.key(), AttributeType.LABEL))
                    .put(AttributeType.ID, KeyGroup.bytes(holder.key(), AttributeType.ID))
                    .build();
            return holder.access().ask(session -> new HsmRequest.CreateObject(session, Template.of(object)));
        } catch (Der.MalformedException e) {
            throw new IllegalStateException("the certificate that was just written is malformed", e);
        }
    }
}
