package io.craton.hsm.keys;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.limit.StatefulSigning;

/**
 * The cause of a token's fault and the next step, as text for operators. For applications, see
 * docs/reference/errors.md.
 *
 * @param cause one sentence without its full stop
 */
public record FaultText(String cause, String nextStep) {
    /** Whole sentences that also name the fault, by which it can be found in the audit log. */
    public static String of(Fault fault) {
        FaultText text = explain(fault);
        return text.cause() + " (" + fault + "). " + text.nextStep();
    }

    /** The refusal's own message, or else that of its fault. */
    public static String of(Refusal refusal) {
        return refusal.detail()
                .or(() -> refusal.fault().map(FaultText::of))
                .orElse(refusal.kind().title());
    }

    private static FaultText explain(Fault fault) {
        return switch (fault) {
            case DEVICE_ERROR ->
                new FaultText(
                        "The token did not answer in time, or its node has a fault",
                        "A change may still take effect. If this continues, look at the alerts, the node's log, and for a token with a device at 'craton-admin device list'.");
            case NO_MAJORITY ->
                new FaultText(
                        "This node cannot reach a majority of the nodes",
                        "Start the missing nodes, or use another node.");
            case DEVICE_MEMORY ->
                new FaultText(
                        "A limit of the token or node is reached",
                        "Try again later. If this continues, see CKR_DEVICE_MEMORY in docs/reference/errors.md.");
            case SESSION_COUNT ->
                new FaultText(
                        "The token has reached its limit of sessions",
                        "Find the applications that hold them with 'craton-admin session applications'.");
            case SESSION_EXISTS, SESSION_READ_ONLY_EXISTS, SESSION_READ_WRITE_SO_EXISTS ->
                new FaultText("Applications have sessions open with this token", "Close or evict them first.");
            case OPERATION_NOT_INITIALIZED ->
                new FaultText("The operation has ended, for example because its key was changed", "Start it again.");
            case SESSION_HANDLE_INVALID, SESSION_READ_ONLY, OPERATION_ACTIVE, REQUEST_NUMBER_REUSED ->
                new FaultText(
                        "The session with the token has ended, or cannot be used for this",
                        "Open the token again, and repeat the request.");
            case SLOT_ID_INVALID -> new FaultText("There is no such slot", "See 'craton-admin token list'.");
            case TOKEN_NOT_INITIALIZED ->
                new FaultText(
                        "The token is not initialised",
                        "A security officer can create a token with 'craton-admin token create'.");
            case USER_PIN_NOT_INITIALIZED ->
                new FaultText(
                        "The token has no user PIN yet",
                        "A security officer can set one with 'craton-admin pin reset'.");
            case STATEFUL_SIGNING_OFF -> new FaultText(StatefulSigning.OFF, StatefulSigning.NEXT_STEP);
            case USER_NOT_LOGGED_IN -> new FaultText("This needs a login to the token", "Repeat it with the user PIN.");
            case USER_ALREADY_LOGGED_IN, USER_ANOTHER_ALREADY_LOGGED_IN, USER_TYPE_INVALID ->
                new FaultText(
                        "This login is not possible in the current session", "Sign out of the token, and try again.");
            case PIN_INCORRECT ->
                new FaultText(
                        "The PIN is incorrect", "Check that it belongs to this token: repeated failures lock it.");
            case PIN_LOCKED ->
                new FaultText("The PIN is locked after too many failed attempts", "Ask a security officer.");
            case PIN_INVALID, PIN_LEN_RANGE ->
                new FaultText(
                        "The PIN is too short or too long, or has characters that are not allowed", "Use another PIN.");
            case KEY_HANDLE_INVALID,
                    OBJECT_HANDLE_INVALID,
                    UNWRAPPING_KEY_HANDLE_INVALID,
                    WRAPPING_KEY_HANDLE_INVALID ->
                new FaultText(
                        "There is no such object or key",
                        "List the objects again, with the user PIN to include private ones.");
            case ACTION_PROHIBITED, ATTRIBUTE_READ_ONLY ->
                new FaultText(
                        "The object's attributes or the key policy do not allow this",
                        "Check them with 'craton-admin key show', and see docs/concepts/key-policy.md.");
            case KEY_NOT_WRAPPABLE ->
                new FaultText(
                        "The key cannot be wrapped",
                        "See docs/concepts/key-policy.md. A replicated device must wrap each new key; 'craton-admin device check' shows which types work.");
            case ATTRIBUTE_SENSITIVE, KEY_UNEXTRACTABLE ->
                new FaultText(
                        "The key may not leave the token in this way",
                        "Check its state and attributes with 'craton-admin key show', and see docs/concepts/key-policy.md.");
            case KEY_FUNCTION_NOT_PERMITTED ->
                new FaultText(
                        "The key's usages, state, dates or constraints do not allow this",
                        "Check them with 'craton-admin key show'.");
            case KEY_EXHAUSTED ->
                new FaultText(
                        "A usage limit of the key allows no further use",
                        "Run 'craton-admin key limit show'. After a restore, an operator must first enter how often the"
                                + " key was used.");
            case ARGUMENTS_BAD,
                    ATTRIBUTE_TYPE_INVALID,
                    ATTRIBUTE_VALUE_INVALID,
                    TEMPLATE_INCOMPLETE,
                    TEMPLATE_INCONSISTENT ->
                new FaultText(
                        "A value is missing or invalid, or contradicts another one or the key policy",
                        "Correct the request; docs/concepts/key-policy.md lists the usages that cannot be combined.");
            case CURVE_NOT_SUPPORTED,
                    PARAMETER_SET_NOT_SUPPORTED,
                    MECHANISM_INVALID,
                    MECHANISM_PARAM_INVALID,
                    KEY_SIZE_RANGE,
                    KEY_TYPE_INCONSISTENT,
                    UNWRAPPING_KEY_SIZE_RANGE,
                    UNWRAPPING_KEY_TYPE_INCONSISTENT,
                    WRAPPING_KEY_SIZE_RANGE,
                    WRAPPING_KEY_TYPE_INCONSISTENT ->
                new FaultText(
                        "The cluster does not offer this algorithm, or not with this type or size of key",
                        "Choose one from 'craton-admin mechanism list'. A token in a device has only those of 'craton-admin device check'.");
            case DATA_INVALID,
                    DATA_LEN_RANGE,
                    ENCRYPTED_DATA_INVALID,
                    ENCRYPTED_DATA_LEN_RANGE,
                    SIGNATURE_INVALID,
                    SIGNATURE_LEN_RANGE,
                    WRAPPED_KEY_INVALID,
                    WRAPPED_KEY_LEN_RANGE ->
                new FaultText(
                        "The data does not fit the key",
                        "Check that it is complete and unchanged, and was made for this key.");
            case FUNCTION_NOT_SUPPORTED ->
                new FaultText(
                        "The mechanism does not support this operation",
                        "Use another mechanism, or pass the data in one part.");
        };
    }
}
