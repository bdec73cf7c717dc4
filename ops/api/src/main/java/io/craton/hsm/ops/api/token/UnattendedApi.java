package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;

/** The operations on unattended tokens, and on the PINs that applications have for them. Each has the path variable {@code slot}. */
public final class UnattendedApi {
    public static final Endpoint<ModeRequest, TokenApi.TokenChanged> SET_MODE =
            new Endpoint<>(AdminOperation.TOKEN_SET_UNATTENDED, ModeRequest.class, TokenApi.TokenChanged.class);
    public static final Endpoint<NewPinRequest, TokenApi.TokenChanged> SET_PIN =
            new Endpoint<>(AdminOperation.PIN_SET, NewPinRequest.class, TokenApi.TokenChanged.class);
    public static final Endpoint<ApplicationRequest, TokenApi.TokenChanged> REVOKE_PIN =
            new Endpoint<>(AdminOperation.PIN_REVOKE, ApplicationRequest.class, TokenApi.TokenChanged.class);
    public static final Endpoint<ApplicationRequest, TokenApi.TokenChanged> REMOVE_PIN =
            new Endpoint<>(AdminOperation.PIN_REMOVE, ApplicationRequest.class, TokenApi.TokenChanged.class);

    public record ModeRequest(Boolean unattended, Pin userPin) implements AuditedRequest {}

    /** @param application the name of a registered application */
    public record NewPinRequest(String application, Pin userPin, Pin newPin) implements AuditedRequest {}

    /** @param application the name of a registered application */
    public record ApplicationRequest(String application) implements AuditedRequest {}

    private UnattendedApi() {}
}
