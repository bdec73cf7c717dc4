package io.craton.hsm.core.admin;

/** An action that an operator may be allowed to perform. None of them replaces a token's PIN, which private keys need. */
public enum Permission {
    VIEW_STATUS("see nodes, tokens, sessions and metrics"),
    OPERATE_NODES("drain a node, move leadership, close sessions, run self-tests, collect diagnostics"),
    MAKE_BACKUP("make, download and verify backups"),
    EXPIRE_BACKUPS("delete old backups"),
    CHANGE_CLUSTER_KEY("replace the cluster key"),
    MANAGE_APPLICATIONS("create, change and revoke applications, grant them keys"),
    MANAGE_TOKENS("create, rename, initialise and delete tokens, set and unlock their PINs"),
    MANAGE_OBJECTS("see, generate, import and destroy objects of a token, sign certificate requests"),
    MANAGE_OPERATORS("manage operators: roles, certificates, providers, sessions, second factors and approval rules"),
    APPROVE_REQUESTS("approve or deny other operators' requests"),
    READ_AUDIT("read the audit log"),
    VERIFY_AUDIT("export the audit log and verify it"),
    CHANGE_MEMBERSHIP("add, remove and replace nodes"),
    UPGRADE_CLUSTER("turn on new features after an upgrade");

    private final String meaning;

    Permission(String meaning) {
        this.meaning = meaning;
    }

    /** A verb phrase that describes the permission in messages and in the documentation. */
    public String meaning() {
        return meaning;
    }
}
