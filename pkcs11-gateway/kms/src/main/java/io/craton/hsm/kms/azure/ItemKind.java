package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.key.Precondition;

/** The collections of a vault. A key with a certificate appears in all three. */
enum ItemKind {
    KEY("Key", "keys"),
    SECRET("Secret", "secrets"),
    CERTIFICATE("Certificate", "certificates"),
    /** The secret that contains the chain of a certificate. It can only be read. */
    CERTIFICATE_FILE("Secret", "secrets");

    private final String title;
    private final String collection;

    ItemKind(String title, String collection) {
        this.title = title;
        this.collection = collection;
    }

    /** @param segment the first of a path, in lower case */
    static ItemKind of(String segment) {
        return switch (segment) {
            case "secrets", "deletedsecrets" -> SECRET;
            case "certificates", "deletedcertificates" -> CERTIFICATE;
            default -> KEY;
        };
    }

    /** As in error codes. */
    String title() {
        return title;
    }

    /** As in paths. */
    String collection() {
        return collection;
    }

    boolean isOfCertificate() {
        return this == CERTIFICATE || this == CERTIFICATE_FILE;
    }

    /** What a name means in this collection. */
    Precondition condition() {
        return switch (this) {
            case KEY -> KindOfKey.KEY;
            case SECRET -> KindOfKey.SECRET;
            case CERTIFICATE, CERTIFICATE_FILE -> ItemCondition.Is.CERTIFICATE;
        };
    }

    boolean includes(Key key) {
        return condition().refusal(key).isEmpty();
    }

    Refusal notDeleted() {
        return new Refusal(
                ProblemKind.NOT_FOUND,
                "The deleted " + collection + " that the application can see do not include this name.");
    }

    /** The same for everything that the application cannot see. Jsign searches for Azure's words. */
    Refusal notFound() {
        return new Refusal(
                ProblemKind.NOT_FOUND,
                title
                        + " was not found in this key vault: the name or version does not exist or is deleted, or the application has no grant for it.");
    }
}
