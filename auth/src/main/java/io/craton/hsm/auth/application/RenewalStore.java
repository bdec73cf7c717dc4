package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationRegistry;
import java.security.SecureRandom;

/** Commits the renewals of credentials to the registry. Thread-safe. */
public interface RenewalStore {

    /** Does not block. The renewal is asked for again if it fails. */
    void renewSoon(ApplicationCommand.RenewCertificate renewal);

    /**
     * Returns the latest registry, whether this renewal was made or another change came first.
     *
     * @throws Refusal if the cluster does not answer, or the registry is full
     */
    ApplicationRegistry renew(ApplicationCommand.RenewSecret renewal);

    SecureRandom random();
}
