package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.signin.SignInService.Settings;
import io.craton.hsm.ops.operators.OperatorSignInService.PasswordProvider;
import java.util.List;
import java.util.Optional;

/**
 * The providers and terms of one revision of the operator settings. A sign-in uses one instance from start to end.
 *
 * @param certificate empty if this node accepts no client certificates
 */
record SignInProviders(
        Settings terms,
        List<PasswordProvider> passwords,
        List<OpenIdProvider> openId,
        Optional<CertificateProvider> certificate) {
    /** Supplies the providers in force. Thread-safe. */
    @FunctionalInterface
    interface Source extends AutoCloseable {
        SignInProviders current();

        @Override
        default void close() {}
    }

    SignInProviders {
        passwords = List.copyOf(passwords);
        openId = List.copyOf(openId);
    }

    Optional<PasswordProvider> password(String name) {
        return passwords.stream()
                .filter(it -> it.authenticator().provider().equals(name))
                .findFirst();
    }

    Optional<OpenIdProvider> openId(String name) {
        return openId.stream().filter(it -> it.name().equals(name)).findFirst();
    }
}
