package io.craton.hsm.ops.cert.policy;

import static io.craton.hsm.ops.cert.policy.Ssp.DATA_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.DRBG_STATE;
import static io.craton.hsm.ops.cert.policy.Ssp.ENTROPY;
import static io.craton.hsm.ops.cert.policy.Ssp.PASSWORD;
import static io.craton.hsm.ops.cert.policy.Ssp.PIN;
import static io.craton.hsm.ops.cert.policy.Ssp.PIN_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.PRIVATE_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.PUBLIC_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.SECRET_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.SHARED_SECRET;

import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The services for applications, as listed in the security policy. A test checks that every request and method of
 * {@link io.craton.hsm.core.hsm.HsmService} belongs to exactly one service.
 */
enum ApplicationService {
    SHOW_STATUS(
            "Show tokens and mechanisms",
            "Lists tokens, their state and their mechanisms",
            Set.of(),
            Map.of(),
            "isOperational",
            "isInApprovedMode",
            "deviceHealth",
            "secrets",
            "slots",
            "mechanisms",
            "stamp",
            "isLoggedIn",
            "cachedAnswer",
            "hasSameToken",
            "ListTokens",
            "GetToken"),
    SESSIONS(
            "Open and close sessions",
            "Manages the sessions in which applications work",
            Set.of(),
            Map.of(),
            "sessions",
            "admit",
            "isGenuine",
            "requestMemory",
            "computeSlowly",
            "applicationGone",
            "applicationEnded",
            "OpenSession",
            "CloseSession",
            "ParkSession",
            "ResumeSession",
            "PresentReceipts",
            "CloseAllSessions",
            "GetSession"),
    LOG_IN(
            "Log in and out",
            "Verifies a PIN and gives the application access to the token until it logs out; for an unattended token, the node can instead vouch for a caller that it has authenticated",
            Set.of(),
            Map.of(PIN, "W", PIN_KEY, "GEZ", DATA_KEY, "E"),
            "Login",
            "LoginForUse",
            "LoginWithoutPin",
            "Logout"),
    INITIALISE(
            "Initialise a token",
            "Destroys all objects of a token and sets its label and security officer PIN",
            Set.of(),
            Map.of(PIN, "WZ", PIN_KEY, "GEZ", DATA_KEY, "GZ", SECRET_KEY, "Z", PRIVATE_KEY, "Z", PUBLIC_KEY, "Z"),
            "InitToken"),
    SET_PIN(
            "Set a PIN",
            "The security officer sets the user PIN; each role can change its own PIN",
            Set.of(),
            Map.of(PIN, "WZ", PIN_KEY, "GEZ", DATA_KEY, "E"),
            "InitPin",
            "SetPin"),
    OBJECTS(
            "Manage token and session objects",
            "Imports, copies, finds and destroys objects, and reads and changes their attributes",
            Set.of(),
            Map.of(SECRET_KEY, "RWZ", PRIVATE_KEY, "RWZ", PUBLIC_KEY, "RWZ", DATA_KEY, "E"),
            "CreateObject",
            "CreateObjects",
            "CheckObject",
            "CopyObject",
            "DestroyObject",
            "SetAttributes",
            "GetAttributes",
            "GetPublicAttributes",
            "FindObjects"),
    LIFECYCLE(
            "Manage the lifecycle of keys",
            "Lists, rotates, suspends, limits and destroys keys, and adds versions and certificates to them",
            Set.of(),
            Map.of(SECRET_KEY, "GWZ", PRIVATE_KEY, "GWZ", PUBLIC_KEY, "GRWZ", DATA_KEY, "E", DRBG_STATE, "E"),
            "AboutKeys"),
    APPROVAL(
            "Ask for the use of a key",
            "Asks approvers for a temporary right to use a key, and shows their decision",
            Set.of(),
            Map.of(),
            "RequestAccess",
            "GetAccessStatus"),
    GENERATE(
            "Generate keys",
            "Generates secret keys and key pairs",
            EnumSet.of(Operation.GENERATE, Operation.GENERATE_KEY_PAIR),
            Map.of(SECRET_KEY, "G", PRIVATE_KEY, "G", PUBLIC_KEY, "G", PASSWORD, "WEZ", DRBG_STATE, "E"),
            "GenerateKey",
            "GenerateKeyPair",
            "DerivePasswordKey"),
    SIGN(
            "Sign and verify",
            "Creates and verifies signatures and MACs",
            EnumSet.of(Operation.SIGN, Operation.VERIFY),
            Map.of(SECRET_KEY, "E", PRIVATE_KEY, "E", PUBLIC_KEY, "E"),
            "Sign",
            "Verify",
            "FinishVerify"),
    RECOVER(
            "Sign and verify with recovery",
            "Creates and verifies signatures from which the data can be recovered",
            EnumSet.of(Operation.SIGN_RECOVER, Operation.VERIFY_RECOVER),
            Map.of(PRIVATE_KEY, "E", PUBLIC_KEY, "E"),
            "SignRecover",
            "VerifyRecover"),
    ENCRYPT(
            "Encrypt and decrypt",
            "Encrypts and decrypts data, in one part or in multiple parts",
            EnumSet.of(Operation.ENCRYPT, Operation.DECRYPT),
            Map.of(SECRET_KEY, "E", PRIVATE_KEY, "E", PUBLIC_KEY, "E", DRBG_STATE, "E"),
            "Encrypt",
            "Decrypt",
            "BeginOperation",
            "UpdateOperation",
            "FinishOperation",
            "CancelOperation"),
    DIGEST(
            "Digest",
            "Hashes data and readable secret keys",
            EnumSet.of(Operation.DIGEST),
            Map.of(SECRET_KEY, "R"),
            "Digest",
            "DigestKey"),
    TRANSPORT(
            "Wrap and unwrap keys",
            "Exports and imports keys, encrypted with another key",
            EnumSet.of(Operation.WRAP, Operation.UNWRAP),
            Map.of(SECRET_KEY, "RWE", PRIVATE_KEY, "RWE", PUBLIC_KEY, "E"),
            "WrapKey",
            "UnwrapKey"),
    ENCAPSULATE(
            "Encapsulate and decapsulate keys",
            "Establishes a secret key shared with the owner of a private key",
            EnumSet.of(Operation.ENCAPSULATE, Operation.DECAPSULATE),
            Map.of(SECRET_KEY, "GW", PRIVATE_KEY, "E", PUBLIC_KEY, "E", DRBG_STATE, "E"),
            "EncapsulateKey",
            "DecapsulateKey"),
    DERIVE(
            "Derive keys",
            "Derives keys from other keys",
            EnumSet.of(Operation.DERIVE),
            Map.of(SECRET_KEY, "GE", PRIVATE_KEY, "E", SHARED_SECRET, "GEZ"),
            "DeriveKey",
            "DeriveTlsKeys"),
    RANDOM(
            "Generate random bytes",
            "Returns output of the module's DRBG",
            Set.of(),
            Map.of(ENTROPY, "GEZ", DRBG_STATE, "GEZ"),
            "GenerateRandom");

    private final String title;
    private final String purpose;
    private final Set<Operation> operations;
    private final Map<Ssp, String> access;
    private final List<String> calls;

    /** @param access G generate, R read, W write, E execute, Z zeroise */
    ApplicationService(
            String title, String purpose, Set<Operation> operations, Map<Ssp, String> access, String... calls) {
        this.title = title;
        this.purpose = purpose;
        this.operations = operations;
        this.access = access;
        this.calls = List.of(calls);
    }

    String title() {
        return title;
    }

    String purpose() {
        return purpose;
    }

    /** The mechanism operations that the service uses; may be empty. */
    Set<Operation> operations() {
        return operations;
    }

    Map<Ssp, String> access() {
        return access;
    }

    /** The names of the requests and {@code HsmService} methods that belong to this service. */
    List<String> calls() {
        return calls;
    }

    /** Whether the service is available in approved mode. */
    boolean isServedInApprovedMode() {
        return operations.isEmpty()
                || MechanismPolicy.APPROVED.served().stream()
                        .anyMatch(served -> served.operations().stream().anyMatch(operations::contains));
    }

    boolean hasIndicator() {
        return !operations.isEmpty() || this == OBJECTS || this == LIFECYCLE || this == RANDOM;
    }

    /** The roles that may use the service. */
    List<String> roles() {
        return switch (this) {
            case INITIALISE -> List.of(PolicyTables.TOKEN_OFFICER);
            case SHOW_STATUS, SESSIONS, LOG_IN, SET_PIN, OBJECTS, DIGEST, RANDOM ->
                List.of(PolicyTables.USER, PolicyTables.TOKEN_OFFICER);
            case LIFECYCLE, APPROVAL, GENERATE, SIGN, RECOVER, ENCRYPT, TRANSPORT, ENCAPSULATE, DERIVE ->
                List.of(PolicyTables.USER);
        };
    }
}
