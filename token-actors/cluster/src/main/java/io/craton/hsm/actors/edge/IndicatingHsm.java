package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.edge.operation.ExchangedCipher;
import io.craton.hsm.actors.edge.session.ActiveOperation;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.Residencies;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.RequestDescription;
import io.craton.hsm.core.hsm.RequestDescription.Use;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.ApprovedUse;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.crypto.custody.KeyCustodian;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sets the {@linkplain Call#indicator service indicator} of each call and session in approved mode. Thread-safe. */
final class IndicatingHsm extends ForwardingHsm {
    /** The faults with which the module refuses what approved mode does not include. */
    private static final Set<Fault> NOT_OFFERED = EnumSet.of(
            Fault.MECHANISM_INVALID,
            Fault.MECHANISM_PARAM_INVALID,
            Fault.CURVE_NOT_SUPPORTED,
            Fault.PARAMETER_SET_NOT_SUPPORTED,
            Fault.KEY_SIZE_RANGE,
            Fault.WRAPPING_KEY_SIZE_RANGE,
            Fault.UNWRAPPING_KEY_SIZE_RANGE);

    private final KeyCustodian custodian;
    private final Residencies residencies;

    IndicatingHsm(HsmService next, KeyCustodian custodian, Residencies residencies) {
        super(next);
        this.custodian = custodian;
        this.residencies = residencies;
    }

    @Override
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        RequestDescription description = RequestDescription.of(request);
        Use use = request instanceof HsmRequest.Continuing part ? begun(call, part) : description.use();
        if (request instanceof HsmRequest.WithKey agreement && usesSharedSecretAsKey(agreement)) {
            note(call, agreement.session(), false);
            return Outcome.refused(Fault.MECHANISM_PARAM_INVALID, ModeRefusal.NO_KDF_IN_APPROVED_MODE);
        }
        boolean hasTwoPasses = hasTwoPasses(call, request);
        Outcome<R> outcome = next.ask(call, request);
        if (description.isService()) {
            note(
                    call,
                    description.session(),
                    outcome.isDone() && !hasTwoPasses && isSoftware(call, request) && isApproved(use));
        } else if (request instanceof HsmRequest.GetAttributes read
                && outcome instanceof Outcome.Done<?>(List<?> answers)) {
            noteRead(call, read, answers);
        } else if (request instanceof HsmRequest.ResumeSession resumed) {
            session(call, resumed.session()).ifPresent(it -> it.indicate(call));
        }
        return outcome instanceof Outcome.Refused<R> refused ? explained(refused, use) : outcome;
    }

    private boolean isApproved(@Nullable Use use) {
        return use == null
                || custodian
                        .indicator(use.mechanism(), use.operation(), use.parameters())
                        .isApproved();
    }

    /** Such a decryption is put together from encryptions, outside the validated module. */
    private boolean hasTwoPasses(Call call, HsmRequest<?> request) {
        if (request instanceof HsmRequest.Continuing part) {
            return session(call, part.session())
                    .flatMap(it -> it.operation(part.operationNumber()))
                    .filter(it -> it.parts() instanceof ExchangedCipher cipher && cipher.hasTwoPasses())
                    .isPresent();
        }
        return request instanceof HsmRequest.BeginOperation begin
                && begin.exchange().hasTwoPasses();
    }

    /** SP 800-56A, section 5.8, forbids this, and later uses of the key would be reported as approved. */
    private static boolean usesSharedSecretAsKey(HsmRequest.WithKey request) {
        if (!(request.use().parameters() instanceof MechanismParameters.Ecdh ecdh) || ecdh.kdf() != null) {
            return false;
        }
        Attributes wanted = switch (request) {
            case HsmRequest.DeriveKey r -> r.template().attributes();
            case HsmRequest.EncapsulateKey r -> r.template().attributes();
            case HsmRequest.DecapsulateKey r -> r.template().attributes();
            default -> Attributes.NONE;
        };
        return wanted.keyType().orElse(KeyType.GENERIC_SECRET) != KeyType.GENERIC_SECRET;
    }

    /** The mechanism that an operation in several parts has begun with. Null, and not approved, if there is none. */
    private @Nullable Use begun(Call call, HsmRequest.Continuing request) {
        ActiveOperation begun = session(call, request.session())
                .flatMap(it -> it.operation(request.operationNumber()))
                .orElse(null);
        if (begun == null) {
            call.indicator().note(false);
            return null;
        }
        return new Use(begun.use().mechanism(), begun.operation(), begun.use().parameters());
    }

    private static boolean isPrehashed(Use use) {
        return (use.operation() == Operation.SIGN || use.operation() == Operation.VERIFY)
                && use.mechanism().hash().isEmpty()
                && use.mechanism().algorithm().approvedUse().equals(Optional.of(ApprovedUse.SIGNATURE));
    }

    /** Reading attributes is a service if it asks for key material or a stored secret. */
    private void noteRead(Call call, HsmRequest.GetAttributes read, List<?> answers) {
        boolean isWithheld = answers.stream().anyMatch(AttributeAnswer.Sensitive.class::isInstance);
        if (isWithheld || read.readsSecret() || answers.stream().anyMatch(AttributeAnswer.Material.class::isInstance)) {
            note(call, read.session(), !isWithheld);
        }
    }

    /** A node that follows a schedule has no session that knows the token. */
    private boolean isSoftware(Call call, HsmRequest<?> request) {
        if (!(request instanceof KeyRequest<?> it) || it.scope().canBeUser()) {
            return true;
        }
        Outcome<TokenView> view = next.ask(
                call.until(call.deadlineNanos()),
                new HsmRequest.GetToken(it.scope().slot()));
        return view instanceof Outcome.Done<TokenView>(TokenView token)
                && token.device().isEmpty();
    }

    /** Neither the use of a key that is not active, nor anything on a token in a device, is an approved service. */
    private void note(Call call, @Nullable SessionHandle session, boolean isApproved) {
        Optional<EdgeSession> here = session(call, session);
        call.indicator()
                .note(isApproved
                        && call.names().keyState().isEmpty()
                        && here.flatMap(it -> it.token().device()).isEmpty());
        here.ifPresent(it -> it.indicate(call));
    }

    /** The module refuses with a fault only, so the mode is added as the reason where there is no other. */
    private static <R> Outcome<R> explained(Outcome.Refused<R> refused, @Nullable Use use) {
        Fault fault = refused.fault();
        if (refused.reason().isPresent()) {
            return refused;
        }
        if (use != null
                && isPrehashed(use)
                && (fault == Fault.MECHANISM_INVALID || fault == Fault.DATA_INVALID || fault == Fault.DATA_LEN_RANGE)) {
            return Outcome.refused(fault, ModeRefusal.PREHASHED_IN_APPROVED_MODE);
        }
        boolean isMalformed = fault == Fault.MECHANISM_PARAM_INVALID
                && use != null
                && !use.mechanism().takes(use.parameters());
        return NOT_OFFERED.contains(fault) && !isMalformed
                ? Outcome.refused(fault, ModeRefusal.NOT_IN_APPROVED_MODE)
                : refused;
    }

    private Optional<EdgeSession> session(Call call, @Nullable SessionHandle handle) {
        return Optional.ofNullable(handle)
                .map(residencies::session)
                .filter(it -> it.application().equals(call.application()));
    }
}
