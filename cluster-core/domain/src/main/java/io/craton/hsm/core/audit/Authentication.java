package io.craton.hsm.core.audit;

/**
 * How an actor has reached the node. Each part is empty if it is not known. None is a secret.
 *
 * @param interfaceName for example {@code vault} or {@code console}
 * @param credential for example {@code token:ID}
 * @param subject the claim {@code sub} of a JWT
 */
public record Authentication(String interfaceName, String credential, String subject) {
    public static final Authentication UNKNOWN = new Authentication("", "", "");

    /** An actor whose credential is not known. */
    public static Authentication through(String interfaceName) {
        return new Authentication(interfaceName, "", "");
    }

    void writeTo(JsonText json) {
        json.putUnlessEmpty("interface", interfaceName)
                .putUnlessEmpty("credential", credential)
                .putUnlessEmpty("subject", subject);
    }
}
