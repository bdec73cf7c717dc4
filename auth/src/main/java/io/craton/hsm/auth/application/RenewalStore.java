package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationRegistry;
import java.security.SecureRandom;

/** Commits to the registry what applications ask for their own credentials and tokens. Thread-safe. */
public interface RenewalStore {

    /** Does not block. The renewal is asked for again if it fails. */
    void renewSoon(ApplicationCommand.RenewCertificate renewal);

    /**
     * Returns the latest registry, whether this change was made or another change came first.
     *
     * @throws Refusal if the cluster does not answer, the registry is full, or the application asks too often
     */
    ApplicationRegistry change(ApplicationCommand.Own change);

    SecureRandom random();
}
