package io.craton.hsm.auth.application;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Renewed;
import io.craton.hsm.auth.application.BearerCredentials.Held;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import java.time.Instant;
import java.util.Optional;

/**
 * One request to renew an API token or an access key ({@code docs/adr/0043}). The next secret is a digest of the shown
 * one and a random salt that the registry keeps. So a client that has lost the reply, and every other holder of the same
 * secret, gets it again for as long as the shown one is valid.
 */
final class SecretRenewal {

    private final AccessKeys accessKeys;

    private final SecretKind kind;

    private final String id;

    private final String secret;

    SecretRenewal(String shown, AccessKeys accessKeys) {
        int colon = shown.indexOf(':');
        this.accessKeys = accessKeys;
        this.kind = colon < 0 ? SecretKind.API_TOKEN : SecretKind.ACCESS_KEY;
        this.id = colon < 0 ? ApiTokens.idOf(shown) : shown.substring(0, colon);
        this.secret = shown.substring(colon + 1);
    }

    /** @param store empty if nothing can be renewed */
    Renewed in(AllowList list, Optional<RenewalStore> store, Instant now, String address) throws InvalidProof {
        Held held = proven(list, now);
        if (held.credential() instanceof Credential.Generated shown
                && shown.isDue(now.toEpochMilli())
                && store.isPresent()) {
            Octets salt = Octets.ofHex(IssuedSecret.hex(store.get().random(), IssuedSecret.RANDOM_BYTES));
            String next = successor(salt);
            Octets verifier =
                    kind == SecretKind.API_TOKEN ? BearerCredentials.digest(next) : accessKeys.sealed(id, next);
            ApplicationRegistry latest = store.get()
                    .change(new ApplicationCommand.RenewSecret(
                            held.application().name(), shown, verifier, salt));
            held = proven(new AllowList(latest), now);
        }
        return answer(held, address);
    }

    private Held proven(AllowList list, Instant now) throws InvalidProof {
        Held held;
        try {
            held = list.bearers().ofGenerated(kind, id, this::verify, now);
        } catch (InvalidProof invalid) {
            throw kind.isId(id) ? invalid.with(kind.prefix() + id) : invalid;
        }
        if (!held.application().renewals().allowed()) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED, "An operator has forbidden this application to renew its credentials.");
        }
        return held;
    }

    private void verify(Credential.Generated stored) throws InvalidProof {
        switch (kind) {
            case API_TOKEN -> ApiTokens.verify(stored, secret);
            case ACCESS_KEY -> accessKeys.verifySecret(stored, secret);
        }
    }

    private Renewed answer(Held held, String address) throws InvalidProof {
        RegisteredApplication application = held.application();
        Credential.Generated present = application.generated(kind).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow();
        Credential.Generated.Replaced replaced = present.equals(held.credential()) ? null : present.replaced();
        return new Renewed(
                replaced == null ? secret : secretOf(present, replaced),
                new Authenticated(
                        new Peer.Named(application.name(), address, application.generation()),
                        application.policy(),
                        Instant.ofEpochMilli(present.expiresMillis()),
                        application.profile(),
                        present.text(),
                        "",
                        false),
                replaced != null);
    }

    private String secretOf(Credential.Generated present, Credential.Generated.Replaced replaced) throws InvalidProof {
        return kind == SecretKind.API_TOKEN ? successor(replaced.salt()) : accessKeys.secretIn(present);
    }

    private String successor(Octets salt) {
        Octets next = BearerCredentials.digest("renewal\n" + salt.toHex() + "\n" + secret);
        return kind == SecretKind.API_TOKEN
                ? ApiTokens.text(id, next.toHex())
                : AccessKeys.secretOf(next.toByteArray());
    }
}
