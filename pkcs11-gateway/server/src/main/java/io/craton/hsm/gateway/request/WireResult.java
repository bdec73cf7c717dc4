package io.craton.hsm.gateway.request;

import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Wire;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request, in wire terms.
 *
 * @param code a CKR_ code
 * @param flags the {@link ReplyHeader} flags
 * @param stamp the token's version stamp, or 0 if there is no token
 * @param body null unless the code is CKR_OK
 * @param rule the key rule or denial that rejected the request, if the client may know it
 * @param receipts present if and only if the flags include {@link ReplyHeader#RECEIPT}
 */
public record WireResult(
        long code,
        int flags,
        long stamp,
        @Nullable Reply body,
        @Nullable Reason rule,
        Wire.@Nullable ReceiptUpdate receipts) {
    /** An answer without a rule or receipts. */
    public WireResult(long code, int flags, long stamp, @Nullable Reply body) {
        this(code, flags, stamp, body, null, null);
    }

    /** A result without flags. */
    public WireResult(long code, long stamp, @Nullable Reply body) {
        this(code, 0, stamp, body);
    }

    static WireResult done(Reply body, long stamp) {
        return new WireResult(Ckr.OK, stamp, body);
    }

    static WireResult refused(long code, long stamp) {
        return new WireResult(code, stamp, null);
    }

    /** @param codes maps faults to the return values of the called function */
    static WireResult of(Outcome<Reply> outcome, ToLongFunction<Fault> codes, long stamp) {
        return switch (outcome) {
            case Outcome.Done<Reply>(Reply body) -> done(body, stamp);
            case Outcome.Refused<Reply>(Fault fault, Optional<Reason> reason) -> {
                Reason rule = reason.filter(it -> isForClientLog(it, fault)).orElse(null);
                int flags = (fault == Fault.NO_MAJORITY ? ReplyHeader.RETRY | ReplyHeader.NO_MAJORITY : 0)
                        | (rule == null ? 0 : ReplyHeader.RULE);
                yield new WireResult(codes.applyAsLong(fault), flags, stamp, null, rule, null);
            }
        };
    }

    /** The client library logs these as rules. A key rule is left out if the request has failed with a different fault. */
    private static boolean isForClientLog(Reason reason, Fault fault) {
        return switch (reason) {
            case KeyRule rule -> rule.fault() == fault;
            case Denial _, MissingRight _, MissingApproval _, ModeRefusal _ -> !reason.isConcealed();
            default -> false;
        };
    }

    /** Adds the service indicator to a success. */
    WireResult indicating(IndicatorMark mark) {
        if (code != Ckr.OK) {
            return this;
        }
        int indicator = mark.isApproved() ? ReplyHeader.APPROVED : ReplyHeader.NOT_APPROVED;
        return mark.value().isEmpty() ? this : new WireResult(code, flags | indicator, stamp, body, rule, receipts);
    }

    WireResult with(Wire.ReceiptUpdate update) {
        return new WireResult(code, flags | ReplyHeader.RECEIPT, stamp, body, rule, update);
    }

    /** Wipes the sensitive parts of the body after it has been sent: plaintext, key material and random bytes. */
    public void wipe() {
        switch (body) {
            case null -> {}
            case Reply.GetAttributes r -> r.attributes().forEach(WireResult::wipe);
            case Reply.Decrypt r -> r.data().wipe();
            case Reply.VerifyRecover r -> r.data().wipe();
            case Reply.OperationUpdate r -> r.data().wipe();
            case Reply.OperationFinish r -> r.data().wipe();
            case Reply.GenerateRandom r -> r.data().wipe();
            case Reply.Handshake r -> r.resumeToken().wipe();
            case Reply.Ping _,
                    Reply.Goodbye _,
                    Reply.Gateways _,
                    Reply.SlotList _,
                    Reply.TokenInfo _,
                    Reply.MechanismList _ -> {}
            case Reply.InitToken _, Reply.InitPin _, Reply.SetPin _, Reply.Login _, Reply.Logout _ -> {}
            case Reply.OpenSession _, Reply.CloseSession _, Reply.CloseAllSessions _, Reply.SessionInfo _ -> {}
            case Reply.ParkSession _, Reply.ResumeSession _ -> {}
            case Reply.CreateObject _, Reply.CopyObject _, Reply.DestroyObject _, Reply.GetObjectSize _ -> {}
            case Reply.SetAttributes _, Reply.FindObjects _, Reply.KeyFacts _ -> {}
            case Reply.GenerateKey _, Reply.GenerateKeyPair _, Reply.PasswordKey _ -> {}
            case Reply.WrapKey _, Reply.UnwrapKey _, Reply.DeriveKey _, Reply.DeriveTlsKeys _ -> {}
            case Reply.EncapsulateKey _, Reply.DecapsulateKey _ -> {}
            case Reply.Sign _, Reply.SignRecover _, Reply.OperationKey _ -> {}
            case Reply.Verify _, Reply.Encrypt _, Reply.Digest _ -> {}
            case Reply.CheckUse _, Reply.ValidationFlags _, Reply.PresentReceipts _ -> {}
            case Reply.OperationBegin _, Reply.OperationCancel _, Reply.SeedRandom _ -> {}
        }
    }

    private static void wipe(Wire.AttributeResult result) {
        result.value().wipe();
    }
}
