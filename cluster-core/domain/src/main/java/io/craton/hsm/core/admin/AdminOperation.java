package io.craton.hsm.core.admin;

import static io.craton.hsm.core.admin.Effect.ACCESS;
import static io.craton.hsm.core.admin.Effect.CLUSTER;
import static io.craton.hsm.core.admin.Effect.CREATION;
import static io.craton.hsm.core.admin.Effect.DESTRUCTION;
import static io.craton.hsm.core.admin.Effect.DISCLOSURE;
import static io.craton.hsm.core.admin.Effect.NONE;
import static io.craton.hsm.core.admin.Effect.OPERATORS;
import static io.craton.hsm.core.admin.Effect.OVERRIDE;
import static io.craton.hsm.core.admin.Effect.STOP;
import static io.craton.hsm.core.admin.Effect.USE;
import static io.craton.hsm.core.admin.HttpMethod.DELETE;
import static io.craton.hsm.core.admin.HttpMethod.GET;
import static io.craton.hsm.core.admin.HttpMethod.POST;
import static io.craton.hsm.core.admin.HttpMethod.PUT;
import static io.craton.hsm.core.admin.Permission.APPROVE_REQUESTS;
import static io.craton.hsm.core.admin.Permission.CHANGE_CLUSTER_KEY;
import static io.craton.hsm.core.admin.Permission.CHANGE_MEMBERSHIP;
import static io.craton.hsm.core.admin.Permission.EXPIRE_BACKUPS;
import static io.craton.hsm.core.admin.Permission.MAKE_BACKUP;
import static io.craton.hsm.core.admin.Permission.MANAGE_APPLICATIONS;
import static io.craton.hsm.core.admin.Permission.MANAGE_OBJECTS;
import static io.craton.hsm.core.admin.Permission.MANAGE_OPERATORS;
import static io.craton.hsm.core.admin.Permission.MANAGE_TOKENS;
import static io.craton.hsm.core.admin.Permission.OPERATE_NODES;
import static io.craton.hsm.core.admin.Permission.READ_AUDIT;
import static io.craton.hsm.core.admin.Permission.UPGRADE_CLUSTER;
import static io.craton.hsm.core.admin.Permission.VERIFY_AUDIT;
import static io.craton.hsm.core.admin.Permission.VIEW_STATUS;

import io.craton.hsm.core.PercentEncoding;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Every operation of the administration API. REST routes, the OpenAPI document, approval settings, audit events, the
 * console and the command line are derived from this table.
 *
 * <p>IDs appear in configuration files and audit logs, so they must not change. In a title,
 * "this node" is the node that receives the request.
 */
public enum AdminOperation {
    // Sign-in
    SIGN_IN_LIST_PROVIDERS(
            "sign-in.list-providers",
            GET,
            "/api/v1/providers",
            null,
            "List the providers that you can sign in with",
            NONE),
    SIGN_IN_PASSWORD(
            "sign-in.password",
            POST,
            "/api/v1/sign-in",
            null,
            "Sign in with a name and a password",
            NONE,
            Trait.SECRET),
    SIGN_IN_CERTIFICATE(
            "sign-in.certificate",
            POST,
            "/api/v1/sign-in/certificate",
            null,
            "Sign in with a client certificate",
            NONE),
    SIGN_IN_START_DEVICE(
            "sign-in.start-device",
            POST,
            "/api/v1/sign-in/device",
            null,
            "Start an OpenID Connect sign-in on another device",
            NONE),
    SIGN_IN_POLL_DEVICE(
            "sign-in.poll-device",
            POST,
            "/api/v1/sign-in/device/answer",
            null,
            "Check whether a device sign-in was confirmed",
            NONE,
            Trait.SECRET),
    SIGN_IN_CODE(
            "sign-in.code",
            POST,
            "/api/v1/sign-in/code",
            null,
            "Complete a sign-in with a one-time code",
            NONE,
            Trait.SECRET),
    SIGN_IN_ENROL(
            "sign-in.enrol", POST, "/api/v1/sign-in/enrolment", null, "Enrol an authenticator app", NONE, Trait.SECRET),
    SIGN_IN_SHOW("sign-in.show", GET, "/api/v1/operator", VIEW_STATUS, "Show your name and roles", NONE, Trait.TEAMS),
    SIGN_IN_END("sign-in.end", POST, "/api/v1/sign-out", null, "Sign out", NONE, Trait.SECRET, Trait.READ_ONLY),
    SIGN_IN_BACK_CHANNEL_LOGOUT(
            "sign-in.back-channel-logout",
            POST,
            "/api/v1/oidc/{provider}/back-channel-logout",
            null,
            "End the sign-ins named in an OpenID logout token",
            NONE),

    // Cluster and nodes
    CLUSTER_SHOW(
            "cluster.show",
            GET,
            "/api/v1/cluster",
            VIEW_STATUS,
            "Show all nodes and groups, and how many more nodes may fail",
            NONE),
    CLIENT_CERTIFICATE_LIST(
            "client-certificate.list",
            GET,
            "/api/v1/cluster/client-certificates",
            VIEW_STATUS,
            "List the certificates that operators and applications use, and when they expire",
            NONE),
    ALERT_LIST("alert.list", GET, "/api/v1/alerts", VIEW_STATUS, "List the active alerts of the whole cluster", NONE),
    CLUSTER_UPGRADE(
            "cluster.upgrade",
            POST,
            "/api/v1/cluster/upgrade",
            UPGRADE_CLUSTER,
            "Enable the features of a new build once every node runs it",
            Set.of(CLUSTER)),
    CLUSTER_KEY_SHOW(
            "cluster-key.show",
            GET,
            "/api/v1/cluster/key",
            VIEW_STATUS,
            "Show the cluster keys and which nodes have them",
            NONE),
    CLUSTER_KEY_BEGIN(
            "cluster-key.begin",
            POST,
            "/api/v1/cluster/key/begin",
            CHANGE_CLUSTER_KEY,
            "Generate a new cluster key and send it to all nodes",
            Set.of(CLUSTER)),
    CLUSTER_KEY_ACTIVATE(
            "cluster-key.activate",
            POST,
            "/api/v1/cluster/key/activate",
            CHANGE_CLUSTER_KEY,
            "Start using the new cluster key once every node has it",
            Set.of(CLUSTER)),
    CLUSTER_KEY_FINISH(
            "cluster-key.finish",
            POST,
            "/api/v1/cluster/key/finish",
            CHANGE_CLUSTER_KEY,
            "Delete the old cluster keys once no data depends on them",
            Set.of(CLUSTER, DESTRUCTION)),
    CLUSTER_KEY_PROTECTION_SHOW(
            "cluster-key.show-protection",
            GET,
            "/api/v1/cluster/key/protection",
            VIEW_STATUS,
            "Show how each node protects its cluster key file",
            NONE),
    CLUSTER_KEY_PROTECT(
            "cluster-key.protect",
            POST,
            "/api/v1/cluster/key/protection",
            CHANGE_CLUSTER_KEY,
            "Change how the nodes protect their cluster key files",
            Set.of(CLUSTER, OVERRIDE),
            Trait.SECRET),
    CEREMONY_CHECK(
            "ceremony.check",
            POST,
            "/api/v1/ceremonies/check",
            CHANGE_CLUSTER_KEY,
            "Check that a key ceremony can be completed",
            NONE,
            Trait.READ_ONLY),
    CEREMONY_SIGN(
            "ceremony.sign",
            POST,
            "/api/v1/ceremonies/transcript",
            CHANGE_CLUSTER_KEY,
            "Sign the transcript of the key ceremony whose shares are in use",
            NONE),
    UNSEAL_RECIPIENTS(
            "cluster-key.unseal-recipients",
            GET,
            "/api/v1/cluster/unseal",
            null,
            "Show which nodes can receive a passphrase or share that is submitted to this node",
            NONE),
    UNSEAL(
            "cluster-key.unseal",
            POST,
            "/api/v1/cluster/unseal",
            null,
            "Submit the passphrase or a share to unseal the nodes",
            NONE,
            Trait.SECRET),
    NODE_SHOW(
            "node.show",
            GET,
            "/api/v1/nodes/{node}",
            VIEW_STATUS,
            "Show a node's replicas, certificates and self-tests",
            NONE),
    NODE_DRAIN(
            "node.drain",
            PUT,
            "/api/v1/nodes/{node}/drain",
            OPERATE_NODES,
            "Drain a node (move all leadership away from it), or stop draining it",
            Set.of(STOP)),
    NODE_ADD(
            "node.add", POST, "/api/v1/nodes", CHANGE_MEMBERSHIP, "Add a running node to the cluster", Set.of(CLUSTER)),
    NODE_REMOVE(
            "node.remove",
            PUT,
            "/api/v1/nodes/{node}/removal",
            CHANGE_MEMBERSHIP,
            "Remove a node from the cluster",
            Set.of(CLUSTER)),
    GROUP_TRANSFER_LEADERSHIP(
            "group.transfer-leadership",
            PUT,
            "/api/v1/groups/{group}/leader",
            OPERATE_NODES,
            "Make a node the leader of a group",
            Set.of(STOP)),
    BACKUP_CREATE(
            "backup.create",
            POST,
            "/api/v1/backups",
            MAKE_BACKUP,
            "Write a backup of the cluster to this node's backup directory or bucket",
            NONE),
    BACKUP_LIST("backup.list", GET, "/api/v1/backups", VIEW_STATUS, "List the backups and show their schedule", NONE),
    BACKUP_DOWNLOAD(
            "backup.download",
            POST,
            "/api/v1/backups/{backup}/download",
            MAKE_BACKUP,
            "Read a part of a backup",
            NONE,
            Trait.READ_ONLY),
    BACKUP_VERIFY(
            "backup.verify",
            POST,
            "/api/v1/backups/{backup}/verify",
            MAKE_BACKUP,
            "Decrypt a backup and check its contents",
            NONE,
            Trait.READ_ONLY),
    BACKUP_EXPIRE(
            "backup.expire",
            POST,
            "/api/v1/backups/expire",
            EXPIRE_BACKUPS,
            "Delete old backups",
            Set.of(CLUSTER, DESTRUCTION)),
    BACKUP_SCHEDULE_SET(
            "backup.set-schedule",
            PUT,
            "/api/v1/backups/schedule",
            EXPIRE_BACKUPS,
            "Change when backups are made and how long they are kept",
            Set.of(CLUSTER, DESTRUCTION)),
    CONFIGURATION_SHOW(
            "configuration.show",
            GET,
            "/api/v1/configuration",
            VIEW_STATUS,
            "Show the configuration of this node",
            NONE),
    DIAGNOSTICS_COLLECT(
            "diagnostics.collect",
            POST,
            "/api/v1/diagnostics",
            OPERATE_NODES,
            "Collect the settings, recent log, threads and JVM facts of this node",
            NONE,
            Trait.READ_ONLY),
    LOG_SHOW("log.show", GET, "/api/v1/log", VIEW_STATUS, "Show the log levels of this node", NONE),
    LOG_SET_LEVEL(
            "log.set-level",
            PUT,
            "/api/v1/log/{component}",
            OPERATE_NODES,
            "Change a log level of this node for a limited time",
            NONE),
    MECHANISM_LIST(
            "mechanism.list",
            GET,
            "/api/v1/mechanisms",
            VIEW_STATUS,
            "List mechanisms with their usage and latency",
            NONE),
    TRAFFIC_SHOW(
            "traffic.show",
            GET,
            "/api/v1/traffic",
            VIEW_STATUS,
            "Show the throughput, errors and latency of the last hours",
            NONE),
    SELF_TEST_LIST(
            "self-test.list",
            GET,
            "/api/v1/self-tests",
            VIEW_STATUS,
            "Show the latest self-test results of every node",
            NONE),
    SELF_TEST_RUN(
            "self-test.run",
            POST,
            "/api/v1/self-tests",
            OPERATE_NODES,
            "Run the self-tests of this node again",
            NONE,
            Trait.READ_ONLY),

    // Tokens and applications
    TOKEN_LIST(
            "token.list",
            GET,
            "/api/v1/tokens",
            VIEW_STATUS,
            "List the tokens and the first empty slot",
            NONE,
            Trait.TEAMS),
    TOKEN_SHOW("token.show", GET, "/api/v1/tokens/{token}", VIEW_STATUS, "Show a token", NONE),
    TOKEN_CREATE(
            "token.create",
            POST,
            "/api/v1/tokens",
            MANAGE_TOKENS,
            "Create a token with both PINs in an empty slot",
            Set.of(CREATION),
            Trait.SECRET),
    TOKEN_RENAME(
            "token.rename",
            PUT,
            "/api/v1/tokens/{token}/label",
            MANAGE_TOKENS,
            "Change the label of a token",
            Set.of(ACCESS),
            Trait.ALL_TOKENS),
    TOKEN_INIT(
            "token.init",
            POST,
            "/api/v1/tokens/{token}/init",
            MANAGE_TOKENS,
            "Initialise a token, which destroys all its objects",
            Set.of(ACCESS),
            Trait.SECRET),
    TOKEN_FORCE_INIT(
            "token.force-init",
            POST,
            "/api/v1/tokens/{token}/force-init",
            MANAGE_TOKENS,
            "Initialise a token without its SO PIN, which destroys all its objects",
            Set.of(OVERRIDE),
            Trait.SECRET),
    TOKEN_STATEFUL_SIGNING_SHOW(
            "token.show-stateful-signing",
            GET,
            "/api/v1/tokens/{token}/stateful-signing",
            VIEW_STATUS,
            "Show whether the HSS and XMSS keys of a token may sign",
            NONE),
    TOKEN_STATEFUL_SIGNING_SET(
            "token.set-stateful-signing",
            PUT,
            "/api/v1/tokens/{token}/stateful-signing",
            MANAGE_TOKENS,
            "Turn signing with the HSS and XMSS keys of a token on or off",
            Set.of(ACCESS)),
    TOKEN_BACKUP(
            "token.backup",
            POST,
            "/api/v1/tokens/{token}/backup",
            MANAGE_TOKENS,
            "Export a token with all its keys to a backup under a passphrase or shares",
            Set.of(OVERRIDE),
            Trait.SECRET),
    TOKEN_BACKUP_PROGRESS(
            "token-backup.progress",
            GET,
            "/api/v1/tokens/{token}/backup-progress",
            MANAGE_TOKENS,
            "Show the progress of a token backup or restore on this node",
            NONE),
    TOKEN_BACKUP_DOWNLOAD(
            "token-backup.download",
            POST,
            "/api/v1/token-backups/{digest}/download",
            MANAGE_TOKENS,
            "Read a part of a token backup that you created",
            NONE,
            Trait.TEAMS,
            Trait.READ_ONLY),
    TOKEN_BACKUP_UPLOAD(
            "token-backup.upload",
            PUT,
            "/api/v1/token-backups/{digest}",
            MANAGE_TOKENS,
            "Send a part of a token backup, to restore it",
            NONE,
            Trait.LONG),
    TOKEN_RESTORE(
            "token.restore",
            POST,
            "/api/v1/tokens/{token}/restore",
            MANAGE_TOKENS,
            "Restore a token backup into an empty slot",
            Set.of(ACCESS),
            Trait.SECRET),
    TOKEN_DESTROY(
            "token.destroy",
            POST,
            "/api/v1/tokens/{token}/blank",
            MANAGE_TOKENS,
            "Delete a token with all its objects and grants, without the SO PIN",
            Set.of(OVERRIDE)),
    TOKEN_LIST_DELETED(
            "token.list-deleted",
            GET,
            "/api/v1/deleted-tokens",
            MANAGE_TOKENS,
            "List the deleted tokens that can be brought back",
            NONE),
    TOKEN_UNDELETE(
            "token.undelete",
            POST,
            "/api/v1/tokens/{token}/undelete",
            MANAGE_TOKENS,
            "Bring back a deleted token with its grants",
            Set.of(ACCESS),
            Trait.ALL_TOKENS),
    TOKEN_PURGE(
            "token.purge",
            POST,
            "/api/v1/tokens/{token}/purge",
            MANAGE_TOKENS,
            "Erase a deleted token before its time",
            Set.of(OVERRIDE),
            Trait.ALL_TOKENS),
    PIN_RESET(
            "pin.reset",
            PUT,
            "/api/v1/tokens/{token}/user-pin",
            MANAGE_TOKENS,
            "Set and unlock the user PIN (requires the SO PIN)",
            Set.of(ACCESS),
            Trait.SECRET),
    PIN_CHANGE_SO(
            "pin.change-so",
            PUT,
            "/api/v1/tokens/{token}/so-pin",
            MANAGE_TOKENS,
            "Change the SO PIN (requires the current one)",
            Set.of(ACCESS),
            Trait.SECRET),
    TOKEN_SET_POLICY(
            "token.set-policy",
            PUT,
            "/api/v1/tokens/{token}/policy",
            MANAGE_TOKENS,
            "Change the key policy of a token, and what it allows",
            Set.of(ACCESS)),
    TOKEN_SET_RETENTION(
            "token.set-retention",
            PUT,
            "/api/v1/tokens/{token}/retention",
            MANAGE_TOKENS,
            "Set for how long a token keeps deleted keys",
            Set.of(OVERRIDE)),
    TOKEN_SET_UNATTENDED(
            "token.set-unattended",
            PUT,
            "/api/v1/tokens/{token}/unattended",
            MANAGE_TOKENS,
            "Make a token unattended, or attended again (requires the user PIN)",
            Set.of(ACCESS),
            Trait.SECRET),
    PIN_SET(
            "pin.set",
            PUT,
            "/api/v1/tokens/{token}/application-pin",
            MANAGE_TOKENS,
            "Give an application its own PIN for an unattended token (requires the user PIN)",
            Set.of(ACCESS),
            Trait.SECRET),
    PIN_REVOKE(
            "pin.revoke",
            POST,
            "/api/v1/tokens/{token}/application-pin/revoke",
            MANAGE_TOKENS,
            "Revoke the PIN of an application and end its logins",
            Set.of(STOP)),
    PIN_REMOVE(
            "pin.remove",
            POST,
            "/api/v1/tokens/{token}/application-pin/remove",
            MANAGE_TOKENS,
            "Remove the PIN of an application, so that it uses the user PIN again",
            Set.of(ACCESS)),
    PIN_SET_POLICY(
            "pin.set-policy",
            PUT,
            "/api/v1/tokens/{token}/pin-policy",
            MANAGE_TOKENS,
            "Set the minimum length of new PINs of a token",
            Set.of(ACCESS)),
    PIN_UNLOCK(
            "pin.unlock",
            POST,
            "/api/v1/tokens/{token}/unlock",
            MANAGE_TOKENS,
            "Unlock a PIN (resets its failed attempts)",
            Set.of(ACCESS)),
    APPLICATION_LIST(
            "application.list",
            GET,
            "/api/v1/tokens/{token}/applications",
            VIEW_STATUS,
            "List the processes that use a token",
            NONE),
    APPLICATION_EVICT(
            "application.evict",
            DELETE,
            "/api/v1/tokens/{token}/applications/{application}",
            OPERATE_NODES,
            "Close all sessions of a process and log it out",
            Set.of(STOP)),
    SESSION_LIST(
            "session.list",
            GET,
            "/api/v1/tokens/{token}/sessions",
            VIEW_STATUS,
            "List the open sessions of a token",
            NONE),
    SESSION_CLOSE(
            "session.close",
            DELETE,
            "/api/v1/tokens/{token}/sessions/{session}",
            OPERATE_NODES,
            "Close any application's session",
            Set.of(STOP)),

    // Devices
    DEVICE_LIST(
            "device.list",
            GET,
            "/api/v1/devices",
            VIEW_STATUS,
            "List the devices, with their health on each node",
            NONE),
    DEVICE_CHECK(
            "device.check",
            POST,
            "/api/v1/devices/{device}/check",
            OPERATE_NODES,
            "Test what a device can do, with temporary keys",
            NONE,
            Trait.READ_ONLY),
    DEVICE_KEYS(
            "device.keys",
            GET,
            "/api/v1/tokens/{token}/device-keys",
            MANAGE_OBJECTS,
            "List the keys in a token's device",
            NONE,
            Trait.LOGIN,
            Trait.ALL_TOKENS),
    DEVICE_ADOPT(
            "device.adopt",
            POST,
            "/api/v1/tokens/{token}/device-keys",
            MANAGE_OBJECTS,
            "Make an existing key of a device usable through a token",
            Set.of(OVERRIDE),
            Trait.LOGIN,
            Trait.ALL_TOKENS),

    // Registered applications
    APPLICATION_LIST_REGISTERED(
            "application.list-registered",
            GET,
            "/api/v1/applications",
            VIEW_STATUS,
            "List the registered applications, or those with a grant for a key",
            NONE,
            Trait.TEAMS),
    APPLICATION_SHOW(
            "application.show",
            GET,
            "/api/v1/applications/{name}",
            VIEW_STATUS,
            "Show the credentials, grants and limits of an application",
            NONE,
            Trait.TEAMS),
    APPLICATION_CREATE(
            "application.create",
            POST,
            "/api/v1/applications",
            MANAGE_APPLICATIONS,
            "Register an application, which has no access until it is granted",
            Set.of(CREATION),
            Trait.TEAMS),
    APPLICATION_SET(
            "application.set",
            PUT,
            "/api/v1/applications/{name}",
            MANAGE_APPLICATIONS,
            "Change the credentials, limits or description of an application",
            Set.of(ACCESS),
            Trait.TEAMS),
    APPLICATION_GRANT(
            "application.grant",
            POST,
            "/api/v1/applications/{name}/grants",
            MANAGE_APPLICATIONS,
            "Grant an application access to keys",
            Set.of(ACCESS),
            Trait.TEAMS),
    APPLICATION_UNGRANT(
            "application.ungrant",
            POST,
            "/api/v1/applications/{name}/grants/removal",
            MANAGE_APPLICATIONS,
            "Remove a grant from an application",
            Set.of(STOP),
            Trait.TEAMS),
    APPLICATION_REVOKE(
            "application.revoke",
            POST,
            "/api/v1/applications/{name}/revocation",
            MANAGE_APPLICATIONS,
            "Revoke an application and end its sessions on all nodes",
            Set.of(STOP),
            Trait.TEAMS),
    APPLICATION_DELETE(
            "application.delete",
            DELETE,
            "/api/v1/applications/{name}",
            MANAGE_APPLICATIONS,
            "Delete a revoked application, which unblocks its credentials",
            Set.of(ACCESS),
            Trait.TEAMS),
    API_TOKEN_CREATE(
            "api-token.create",
            POST,
            "/api/v1/applications/{name}/api-tokens",
            MANAGE_APPLICATIONS,
            "Create an API token for an application, which is shown once",
            Set.of(ACCESS),
            Trait.RETURNS_SECRET,
            Trait.TEAMS),
    ACCESS_KEY_CREATE(
            "access-key.create",
            POST,
            "/api/v1/applications/{name}/access-keys",
            MANAGE_APPLICATIONS,
            "Create an access key for an application's AWS clients, which is shown once",
            Set.of(ACCESS),
            Trait.RETURNS_SECRET,
            Trait.TEAMS),
    JWT_ISSUER_LIST(
            "jwt-issuer.list",
            GET,
            "/api/v1/jwt-issuers",
            VIEW_STATUS,
            "List the issuers of applications' JWTs",
            NONE,
            Trait.TEAMS),
    JWT_ISSUER_SET(
            "jwt-issuer.set",
            PUT,
            "/api/v1/jwt-issuers/{name}",
            MANAGE_APPLICATIONS,
            "Add or replace an issuer of applications' JWTs",
            Set.of(ACCESS)),
    JWT_ISSUER_REMOVE(
            "jwt-issuer.remove",
            DELETE,
            "/api/v1/jwt-issuers/{name}",
            MANAGE_APPLICATIONS,
            "Remove an issuer, so that no node accepts its JWTs",
            Set.of(STOP)),

    // Objects and keys
    OBJECT_LIST(
            "object.list",
            GET,
            "/api/v1/tokens/{token}/objects",
            MANAGE_OBJECTS,
            "List or search the objects of a token",
            NONE,
            Trait.LOGIN),
    OBJECT_SHOW(
            "object.show",
            GET,
            "/api/v1/tokens/{token}/objects/{object}",
            MANAGE_OBJECTS,
            "Show an object and its public attributes",
            NONE,
            Trait.LOGIN),
    OBJECT_DESTROY(
            "object.destroy",
            DELETE,
            "/api/v1/tokens/{token}/objects/{object}",
            MANAGE_OBJECTS,
            "Destroy an object, or several objects of one key",
            Set.of(DESTRUCTION),
            Trait.LOGIN),
    KEY_GENERATE(
            "key.generate",
            POST,
            "/api/v1/tokens/{token}/keys",
            MANAGE_OBJECTS,
            "Generate a private, sensitive key or key pair, by default not extractable",
            Set.of(CREATION),
            Trait.LOGIN),
    KEY_LIST(
            "key.list",
            GET,
            "/api/v1/tokens/{token}/keys",
            MANAGE_OBJECTS,
            "List the keys of a token with their use, each key pair as one entry",
            NONE,
            Trait.LOGIN),
    KEY_SHOW(
            "key.show",
            GET,
            "/api/v1/tokens/{token}/keys/{key}",
            MANAGE_OBJECTS,
            "Show a key with its public key, certificates, statistics and users",
            NONE,
            Trait.LOGIN),
    KEY_DESTROY(
            "key.destroy",
            DELETE,
            "/api/v1/tokens/{token}/keys/{key}",
            MANAGE_OBJECTS,
            "Destroy one or all versions of a key, with their public keys and certificates",
            Set.of(DESTRUCTION),
            Trait.LOGIN),
    KEY_LIST_DELETED(
            "key.list-deleted",
            GET,
            "/api/v1/tokens/{token}/deleted-keys",
            MANAGE_OBJECTS,
            "List the deleted keys and secrets that can be brought back",
            NONE,
            Trait.LOGIN),
    KEY_UNDELETE(
            "key.undelete",
            POST,
            "/api/v1/tokens/{token}/deleted-keys/{key}/undelete",
            MANAGE_OBJECTS,
            "Bring back a deleted key or secret",
            Set.of(ACCESS),
            Trait.LOGIN),
    KEY_PURGE(
            "key.purge",
            DELETE,
            "/api/v1/tokens/{token}/deleted-keys/{key}",
            MANAGE_OBJECTS,
            "Erase a deleted key or secret before its time",
            Set.of(OVERRIDE),
            Trait.LOGIN),
    KEY_DELETION_SET(
            "key.schedule-deletion",
            PUT,
            "/api/v1/tokens/{token}/keys/{key}/deletion",
            MANAGE_OBJECTS,
            "Destroy all versions of a key after a waiting period",
            Set.of(DESTRUCTION),
            Trait.LOGIN),
    KEY_DELETION_CANCEL(
            "key.cancel-deletion",
            DELETE,
            "/api/v1/tokens/{token}/keys/{key}/deletion",
            MANAGE_OBJECTS,
            "Cancel the scheduled deletion of a key",
            Set.of(ACCESS),
            Trait.LOGIN),
    KEY_RENAME(
            "key.rename",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/rename",
            MANAGE_OBJECTS,
            "Rename all versions of a key, with their public keys and certificates",
            Set.of(ACCESS),
            Trait.LOGIN),
    KEY_ROTATION_UNDO(
            "key.undo-rotation",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/undo-rotation",
            MANAGE_OBJECTS,
            "Make the previous version of a key current again, and keep the newer one",
            Set.of(ACCESS),
            Trait.LOGIN),
    KEY_SET(
            "key.set",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/settings",
            MANAGE_OBJECTS,
            "Change the tags, usage limits and rotation schedule of a key together",
            Set.of(CREATION, ACCESS, DESTRUCTION, STOP),
            Trait.LOGIN),
    KEY_TAG(
            "key.tag",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/tags",
            MANAGE_OBJECTS,
            "Set or remove tags of a key",
            Set.of(CREATION),
            Trait.LOGIN),
    KEY_LIMIT_SHOW(
            "key-limit.show",
            GET,
            "/api/v1/tokens/{token}/keys/{key}/limits",
            MANAGE_OBJECTS,
            "Show the usage limits and counters of a key",
            NONE,
            Trait.LOGIN),
    KEY_LIMIT_SET(
            "key-limit.set",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/limits",
            MANAGE_OBJECTS,
            "Set a usage limit of a key, or unblock it after a restore",
            Set.of(ACCESS),
            Trait.LOGIN),
    KEY_LIMIT_REMOVE(
            "key-limit.remove",
            DELETE,
            "/api/v1/tokens/{token}/keys/{key}/limits",
            MANAGE_OBJECTS,
            "Remove a usage limit of a key",
            Set.of(ACCESS),
            Trait.LOGIN),
    KEY_IMPORT(
            "key.import",
            POST,
            "/api/v1/tokens/{token}/imports",
            MANAGE_OBJECTS,
            "Import keys and certificates from a file, a new version of a key, or a secret",
            Set.of(ACCESS),
            Trait.SECRET,
            Trait.LOGIN,
            Trait.LONG),
    KEY_IMPORT_CHECK(
            "key.import-check",
            POST,
            "/api/v1/tokens/{token}/import-checks",
            MANAGE_OBJECTS,
            "Show what an import would create, without changing anything",
            NONE,
            Trait.SECRET,
            Trait.LOGIN,
            Trait.LONG,
            Trait.READ_ONLY),
    KEY_EXPORT(
            "key.export",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/export",
            MANAGE_OBJECTS,
            "Export a readable key and its certificates under a password, or read a secret",
            Set.of(DISCLOSURE),
            Trait.SECRET,
            Trait.LOGIN),
    MIGRATION_START(
            "migration.start",
            POST,
            "/api/v1/tokens/{token}/migration",
            MANAGE_OBJECTS,
            "Announce the batches of a migration from another token",
            Set.of(ACCESS),
            Trait.SECRET,
            Trait.LOGIN),
    MIGRATION_BATCH(
            "migration.batch",
            POST,
            "/api/v1/tokens/{token}/migration/batches",
            MANAGE_OBJECTS,
            "Import an announced batch of objects, or check any batch",
            NONE,
            Trait.SECRET,
            Trait.LOGIN),
    KEY_CSR(
            "key.csr",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/csr",
            MANAGE_OBJECTS,
            "Sign a certificate signing request with a key",
            Set.of(DISCLOSURE, USE),
            Trait.LOGIN,
            Trait.READ_ONLY),
    KEY_SUSPEND(
            "key.suspend",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/suspend",
            MANAGE_OBJECTS,
            "Suspend a key, so that it can only verify, decrypt and unwrap",
            Set.of(STOP)),
    KEY_ACTIVATE(
            "key.activate",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/activate",
            MANAGE_OBJECTS,
            "End the suspension of a key, or activate it before its start date",
            Set.of(ACCESS)),
    KEY_DISABLE(
            "key.disable",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/disable",
            MANAGE_OBJECTS,
            "Stop every use of a key or secret, including decryption",
            Set.of(STOP)),
    KEY_ENABLE(
            "key.enable",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/enable",
            MANAGE_OBJECTS,
            "Enable a key or secret that an operator or application has disabled",
            Set.of(ACCESS)),
    KEY_REQUIRE_APPROVAL(
            "key.require-approval",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/require-approval",
            MANAGE_OBJECTS,
            "Let a key be used only after approval, whatever the grants",
            Set.of(STOP),
            Trait.LOGIN),
    ACCESS_REQUEST(
            "access.request",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/access-requests",
            MANAGE_OBJECTS,
            "Ask approvers to let an application use a key for a while",
            NONE,
            Trait.LOGIN),
    KEY_CONSTRAINT_REMOVE(
            "key.remove-constraint",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/remove-constraint",
            MANAGE_OBJECTS,
            "Remove a constraint from a key or secret",
            Set.of(ACCESS, USE)),
    KEY_DEACTIVATE(
            "key.deactivate",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/deactivate",
            MANAGE_OBJECTS,
            "Deactivate a key permanently",
            Set.of(DESTRUCTION)),
    KEY_COMPROMISE(
            "key.compromise",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/compromise",
            MANAGE_OBJECTS,
            "Mark a key as compromised",
            Set.of(DESTRUCTION)),
    KEY_SHOW_STATE(
            "key.show-state",
            GET,
            "/api/v1/tokens/{token}/keys/{key}/state",
            MANAGE_OBJECTS,
            "Show the recorded state of a key, without the PIN",
            NONE),
    KEY_ROTATE(
            "key.rotate",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/rotation",
            MANAGE_OBJECTS,
            "Generate the next version of a key",
            Set.of(CREATION, DESTRUCTION),
            Trait.LOGIN),
    KEY_ROTATION_COMPLETE(
            "key.complete-rotation",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/rotation/completion",
            MANAGE_OBJECTS,
            "Make the staged version of a key current",
            Set.of(CREATION, DESTRUCTION),
            Trait.LOGIN),
    KEY_ROTATION_SET(
            "key.set-rotation",
            PUT,
            "/api/v1/tokens/{token}/keys/{key}/rotation/schedule",
            MANAGE_OBJECTS,
            "Rotate a key on a schedule",
            Set.of(CREATION, DESTRUCTION),
            Trait.LOGIN),
    KEY_ROTATION_REMOVE(
            "key.remove-rotation",
            DELETE,
            "/api/v1/tokens/{token}/keys/{key}/rotation/schedule",
            MANAGE_OBJECTS,
            "Remove the rotation schedule of a key",
            Set.of(STOP),
            Trait.LOGIN),
    KEY_VERSIONS(
            "key.versions",
            GET,
            "/api/v1/tokens/{token}/keys/{key}/versions",
            MANAGE_OBJECTS,
            "List the versions of a key, with its rotation schedule",
            NONE,
            Trait.LOGIN),
    KEY_FIND("key.find", GET, "/api/v1/keys", VIEW_STATUS, "Find keys in all tokens by their label", NONE, Trait.TEAMS),
    KEY_INVENTORY(
            "key.inventory",
            GET,
            "/api/v1/inventory",
            VIEW_STATUS,
            "List the keys of all tokens, and check them against policies",
            NONE,
            Trait.TEAMS),
    KEY_SELF_SIGN(
            "key.self-sign",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/self-signed-certificate",
            MANAGE_OBJECTS,
            "Issue and store a self-signed certificate for a key",
            Set.of(DISCLOSURE, CREATION, USE),
            Trait.LOGIN),
    USAGE_SHOW(
            "usage.show",
            GET,
            "/api/v1/usage",
            VIEW_STATUS,
            "Show the busiest keys and applications",
            NONE,
            Trait.TEAMS),

    // Attestation and transfer
    ATTESTATION_KEY_SHOW(
            "attestation-key.show",
            GET,
            "/api/v1/attestation",
            VIEW_STATUS,
            "Show the attestation key and its certificates",
            NONE,
            Trait.TEAMS),
    ATTESTATION_KEY_CSR(
            "attestation-key.csr",
            POST,
            "/api/v1/attestation/csr",
            CHANGE_CLUSTER_KEY,
            "Generate the next attestation key and sign its certificate request",
            Set.of(CLUSTER)),
    ATTESTATION_KEY_CERTIFY(
            "attestation-key.certify",
            PUT,
            "/api/v1/attestation/certificate",
            CHANGE_CLUSTER_KEY,
            "Install the certificate of the attestation key, or a self-signed key",
            Set.of(CLUSTER)),
    KEY_ATTEST(
            "key.attest",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/attestation",
            MANAGE_OBJECTS,
            "Sign a statement about the origin and protection of a key",
            NONE,
            Trait.LOGIN,
            Trait.READ_ONLY),
    KEY_USAGE_STATEMENT(
            "key.usage-statement",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/usage-statement",
            MANAGE_OBJECTS,
            "Sign a statement with the usage limits and counters of a key",
            NONE,
            Trait.LOGIN,
            Trait.READ_ONLY),
    TRANSFER_LIST(
            "transfer.list",
            GET,
            "/api/v1/tokens/{token}/transport-keys",
            MANAGE_OBJECTS,
            "List the transport keys of a token, and those that it trusts",
            NONE,
            Trait.LOGIN),
    TRANSFER_PREPARE(
            "transfer.prepare",
            POST,
            "/api/v1/tokens/{token}/transport-keys",
            MANAGE_OBJECTS,
            "Generate a transport key, with which a token receives keys",
            Set.of(CREATION),
            Trait.LOGIN),
    TRANSFER_TRUST(
            "transfer.trust",
            POST,
            "/api/v1/tokens/{token}/trusted-transport-keys",
            MANAGE_TOKENS,
            "Trust the transport key of another token (requires the SO PIN)",
            Set.of(ACCESS),
            Trait.SECRET),
    TRANSFER_EXPORT(
            "transfer.export",
            POST,
            "/api/v1/tokens/{token}/keys/{key}/transfer",
            MANAGE_OBJECTS,
            "Wrap an extractable key for a trusted transport key",
            Set.of(DISCLOSURE),
            Trait.LOGIN),
    TRANSFER_IMPORT(
            "transfer.import",
            POST,
            "/api/v1/tokens/{token}/transfers",
            MANAGE_OBJECTS,
            "Unwrap a key from another token",
            Set.of(ACCESS),
            Trait.SECRET,
            Trait.LOGIN),

    // Audit log
    AUDIT_STATUS(
            "audit.status",
            GET,
            "/api/v1/audit/tree",
            VIEW_STATUS,
            "Show the integrity status of all audit logs",
            NONE),
    AUDIT_SEARCH(
            "audit.search",
            GET,
            "/api/v1/audit/records",
            READ_AUDIT,
            "Search the audit log of this node, newest records first",
            NONE,
            Trait.TEAMS),
    AUDIT_SEARCH_CLUSTER(
            "audit.search-cluster",
            GET,
            "/api/v1/audit/cluster-records",
            READ_AUDIT,
            "Search the audit logs of all nodes, newest records first",
            NONE,
            Trait.TEAMS),
    AUDIT_KEY_USAGE(
            "audit.key-usage",
            GET,
            "/api/v1/audit/key-usage",
            READ_AUDIT,
            "Show who used a key, from the audit logs",
            NONE,
            Trait.TEAMS),
    AUDIT_FOLLOW(
            "audit.follow",
            GET,
            "/api/v1/audit/following",
            READ_AUDIT,
            "Wait for new records in the audit log of this node",
            NONE),
    AUDIT_LIST_FILES(
            "audit.list-files", GET, "/api/v1/audit/files", VERIFY_AUDIT, "List the audit log files of a node", NONE),
    AUDIT_READ_FILE(
            "audit.read-file", GET, "/api/v1/audit/files/{file}", VERIFY_AUDIT, "Read part of an audit log file", NONE),
    AUDIT_VERIFY(
            "audit.verify",
            POST,
            "/api/v1/audit/verification",
            VERIFY_AUDIT,
            "Let each node verify all records of its audit log",
            NONE,
            Trait.READ_ONLY),
    AUDIT_VERIFICATION_SHOW(
            "audit.show-verification",
            GET,
            "/api/v1/audit/verification",
            VIEW_STATUS,
            "Show the latest verification of each node's audit log",
            NONE),
    AUDIT_CONFIRM_EXPORT(
            "audit.confirm-export",
            PUT,
            "/api/v1/audit/exported",
            VERIFY_AUDIT,
            "Confirm that this node's audit log was exported up to a record",
            Set.of(CLUSTER)),
    AUDIT_RENEW(
            "audit.renew",
            PUT,
            "/api/v1/audit/logs/{node}/renewal",
            CHANGE_MEMBERSHIP,
            "Restart a node's audit log, or drop the log of a removed node",
            Set.of(CLUSTER)),

    // Operators and approvals
    OPERATOR_LIST(
            "operator.list",
            GET,
            "/api/v1/operators",
            MANAGE_OPERATORS,
            "List the operators that the cluster knows, with their roles and sessions",
            NONE),
    OPERATOR_UNLOCK(
            "operator.unlock",
            POST,
            "/api/v1/operators/unlock",
            MANAGE_OPERATORS,
            "Unlock an operator (resets the failed sign-in counter)",
            Set.of(OPERATORS)),
    OPERATOR_RESET_SECOND_FACTOR(
            "operator.reset-second-factor",
            POST,
            "/api/v1/operators/reset-second-factor",
            MANAGE_OPERATORS,
            "Remove an operator's second factor and end their sessions",
            Set.of(OPERATORS)),
    OPERATOR_END_SESSIONS(
            "operator.end-sessions",
            POST,
            "/api/v1/operators/end-sessions",
            MANAGE_OPERATORS,
            "End all sessions of an operator",
            Set.of(STOP)),
    BREAK_GLASS_ROTATE(
            "break-glass.rotate",
            POST,
            "/api/v1/operators/break-glass/rotate",
            MANAGE_OPERATORS,
            "Replace the break-glass password with a new one, which is shown once",
            Set.of(OPERATORS),
            Trait.RETURNS_SECRET),
    BREAK_GLASS_DISABLE(
            "break-glass.disable",
            POST,
            "/api/v1/operators/break-glass/disable",
            MANAGE_OPERATORS,
            "Disable the break-glass account and end its sessions",
            Set.of(STOP)),
    PROVIDER_LIST(
            "provider.list",
            GET,
            "/api/v1/operators/providers",
            VIEW_STATUS,
            "List the sign-in providers and the roles of their groups",
            NONE),
    PROVIDER_TEST(
            "provider.test",
            POST,
            "/api/v1/operators/providers/{provider}/test",
            MANAGE_OPERATORS,
            "Test whether a sign-in provider works, or show the groups and roles of one user",
            NONE,
            Trait.READ_ONLY),
    PROVIDER_TEST_SETTINGS(
            "provider.test-settings",
            POST,
            "/api/v1/operators/providers/test",
            MANAGE_OPERATORS,
            "Test the settings of a sign-in provider without saving them",
            NONE,
            Trait.SECRET,
            Trait.READ_ONLY),
    PROVIDER_SET(
            "provider.set",
            POST,
            "/api/v1/operators/providers",
            MANAGE_OPERATORS,
            "Add an LDAP directory or OpenID provider, or change its settings",
            Set.of(OPERATORS),
            Trait.SECRET),
    PROVIDER_REMOVE(
            "provider.remove",
            POST,
            "/api/v1/operators/providers/remove",
            MANAGE_OPERATORS,
            "Remove a sign-in provider with its role assignments, and end its sessions",
            Set.of(STOP)),
    ROLE_LIST(
            "role.list",
            GET,
            "/api/v1/operators/roles",
            VIEW_STATUS,
            "List the roles, their permissions and who has them",
            NONE,
            Trait.TEAMS),
    ROLE_GRANT(
            "role.grant",
            POST,
            "/api/v1/operators/roles/grant",
            MANAGE_OPERATORS,
            "Grant roles to a group or an operator",
            Set.of(OPERATORS),
            Trait.TEAMS),
    ROLE_REVOKE(
            "role.revoke",
            POST,
            "/api/v1/operators/roles/revoke",
            MANAGE_OPERATORS,
            "Revoke roles from a group or an operator",
            Set.of(STOP),
            Trait.TEAMS),
    SIGN_IN_POLICY_SHOW(
            "sign-in-policy.show",
            GET,
            "/api/v1/operators/sign-in-policy",
            VIEW_STATUS,
            "Show the session limits and who needs a one-time code",
            NONE),
    SIGN_IN_POLICY_SET(
            "sign-in-policy.set",
            POST,
            "/api/v1/operators/sign-in-policy",
            MANAGE_OPERATORS,
            "Change the session limits and who needs a one-time code",
            Set.of(OPERATORS)),
    APPROVAL_RULE_LIST(
            "approval-rule.list",
            GET,
            "/api/v1/operators/approval-rules",
            VIEW_STATUS,
            "List the changes that need approval",
            NONE,
            Trait.TEAMS),
    APPROVAL_RULE_SET(
            "approval-rule.set",
            POST,
            "/api/v1/operators/approval-rules",
            MANAGE_OPERATORS,
            "Set how many approvals a change needs",
            Set.of(OPERATORS)),
    OPERATOR_CERTIFICATE_LIST(
            "operator-certificate.list",
            GET,
            "/api/v1/operators/certificates",
            VIEW_STATUS,
            "List the enrolled and revoked certificates of operators",
            NONE),
    OPERATOR_CERTIFICATE_CREATE(
            "operator-certificate.create",
            POST,
            "/api/v1/operators/certificates",
            MANAGE_OPERATORS,
            "Enrol a self-signed certificate of an operator",
            Set.of(OPERATORS)),
    OPERATOR_CERTIFICATE_RENEW(
            "operator-certificate.renew",
            POST,
            "/api/v1/operators/certificates/renewal",
            VIEW_STATUS,
            "Renew the certificate that you signed in with",
            NONE,
            Trait.TEAMS),
    OPERATOR_CERTIFICATE_REVOKE(
            "operator-certificate.revoke",
            POST,
            "/api/v1/operators/certificates/revoke",
            MANAGE_OPERATORS,
            "Revoke certificates of an operator and end their sign-ins",
            Set.of(STOP)),
    APPROVAL_LIST(
            "approval.list",
            GET,
            "/api/v1/approvals",
            VIEW_STATUS,
            "List your approval requests and those for changes that you could make",
            NONE,
            Trait.TEAMS),
    APPROVAL_SHOW(
            "approval.show",
            GET,
            "/api/v1/approvals/{approval}",
            VIEW_STATUS,
            "Show an approval request, without its secrets",
            NONE,
            Trait.TEAMS),
    APPROVAL_APPROVE(
            "approval.approve",
            POST,
            "/api/v1/approvals/{approval}/approve",
            APPROVE_REQUESTS,
            "Approve another operator's request",
            NONE,
            Trait.TEAMS),
    APPROVAL_DENY(
            "approval.deny",
            POST,
            "/api/v1/approvals/{approval}/deny",
            APPROVE_REQUESTS,
            "Deny a request",
            NONE,
            Trait.TEAMS),

    // Monitoring
    HEALTH_LIVE("health.live", GET, "/health/live", null, "Check that the process responds", NONE),
    HEALTH_READY("health.ready", GET, "/health/ready", null, "Check that this node accepts applications", NONE),
    HEALTH_QUORUM(
            "health.quorum", GET, "/health/quorum", null, "Check that this node knows a leader for every group", NONE),
    HEALTH_SELF_TEST(
            "health.self-test",
            GET,
            "/health/self-test",
            null,
            "Check that every cryptographic backend passed its self-tests",
            NONE),
    HEALTH_SEALED("health.sealed", GET, "/health/sealed", null, "Check that the cluster key is available", NONE),
    HEALTH_SAFE_TO_STOP(
            "health.safe-to-stop",
            GET,
            "/health/safe-to-stop",
            null,
            "Check that the cluster keeps serving if this node stops",
            NONE),
    METRICS_READ("metrics.read", GET, "/metrics", VIEW_STATUS, "Read the metrics in Prometheus format", NONE),
    API_DESCRIBE("api.describe", GET, "/api/v1/openapi.json", null, "Get the OpenAPI document", NONE);

    private enum Trait {
        /** Although the path names no token, a role that is limited to tokens is enough. The route keeps to them. */
        TEAMS,
        /** Although the path names one token, the operation reaches what belongs to others. */
        ALL_TOKENS,
        /** The request can contain a PIN, a password or a sign-in token. */
        SECRET,
        /** The request logs in to its token, which takes the user PIN if the token is attended. */
        LOGIN,
        /** The request can be longer than others. */
        LONG,
        /** The response contains a secret that approvers must not see. */
        RETURNS_SECRET,
        /** Although its method is not GET, it changes no keys, tokens, access or settings. */
        READ_ONLY
    }

    /** The path variable that holds a {@link TokenSelector}. */
    public static final String TOKEN = "token";

    private static final Pattern VARIABLE = Pattern.compile("\\{([a-z-]+)}");
    private static final Map<String, AdminOperation> BY_NAME = byName();

    private final String id;
    private final HttpMethod method;
    private final String path;
    private final @Nullable Permission permission;
    private final String title;
    private final Set<Effect> effects;
    private final boolean isForTeams;
    private final boolean concernsAllTokens;
    private final boolean carriesSecret;
    private final boolean returnsSecret;
    private final boolean logsIn;
    private final boolean mayBeLong;
    private final boolean isReadOnly;

    AdminOperation(
            String id,
            HttpMethod method,
            String path,
            @Nullable Permission permission,
            String title,
            Set<Effect> effects,
            Trait... traits) {
        this.id = id;
        this.method = method;
        this.path = path;
        this.permission = permission;
        this.title = title;
        this.effects = effects;
        this.isForTeams = Arrays.asList(traits).contains(Trait.TEAMS);
        this.concernsAllTokens = Arrays.asList(traits).contains(Trait.ALL_TOKENS);
        this.carriesSecret = Arrays.asList(traits).contains(Trait.SECRET);
        this.isReadOnly = Arrays.asList(traits).contains(Trait.READ_ONLY);
        this.mayBeLong = Arrays.asList(traits).contains(Trait.LONG);
        this.logsIn = Arrays.asList(traits).contains(Trait.LOGIN);
        this.returnsSecret = Arrays.asList(traits).contains(Trait.RETURNS_SECRET);
    }

    private static Map<String, AdminOperation> byName() {
        Map<String, AdminOperation> all = new HashMap<>();
        for (AdminOperation operation : values()) {
            all.put(operation.id, operation);
        }
        return Map.copyOf(all);
    }

    /** Finds an operation by its ID. */
    public static Optional<AdminOperation> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** The ID in the form {@code subject.action}, for example {@code node.drain}. */
    public String id() {
        return id;
    }

    public HttpMethod method() {
        return method;
    }

    /** The path template, with variables in braces. */
    public String path() {
        return path;
    }

    /** The names of the path variables, in order. */
    public List<String> variables() {
        return VARIABLE.matcher(path).results().map(found -> found.group(1)).toList();
    }

    /**
     * The path with its variables replaced by {@code values}, in order and URL-encoded. A token is given by
     * its label, or by the number of its slot as an {@link Integer}.
     *
     * @throws IllegalArgumentException if there is not exactly one value for each variable
     */
    public String pathWith(Object... values) {
        Map<String, String> parameters = parametersOf(values);
        return VARIABLE.matcher(path)
                .replaceAll(variable -> PercentEncoding.encode(parameters.getOrDefault(variable.group(1), "")));
    }

    /** The values that {@link #pathWith} puts into the path, by the names of their variables. */
    public Map<String, String> parametersOf(Object... values) {
        List<String> names = variables();
        if (values.length != names.size()) {
            throw new IllegalArgumentException(id + " takes the path variables " + names);
        }
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < values.length; i++) {
            parameters.put(
                    names.get(i),
                    names.get(i).equals(TOKEN) && values[i] instanceof Integer slot
                            ? new TokenSelector.InSlot(slot).text()
                            : values[i].toString());
        }
        return parameters;
    }

    /** The permission that the caller needs; empty if the operation needs no sign-in. */
    public Optional<Permission> permission() {
        return Optional.ofNullable(permission);
    }

    /** One imperative sentence without a full stop. */
    public String title() {
        return title;
    }

    /** The most that a call can cause, whatever its fields. Approval rules apply to these. */
    public Set<Effect> effects() {
        return effects;
    }

    public boolean supportsApproval() {
        return !effects.isEmpty();
    }

    /** Whether the path names the token that the operation concerns. */
    public boolean namesToken() {
        return path.contains("{" + TOKEN + "}");
    }

    /** Whether a role that is limited to tokens can be enough. Otherwise the role must cover the whole cluster. */
    public boolean isForTeams() {
        return isForTeams || staysInToken();
    }

    /** Whether the operation concerns only the token that its path names. */
    public boolean staysInToken() {
        return namesToken() && !concernsAllTokens;
    }

    public boolean carriesSecret() {
        return carriesSecret;
    }

    /** Whether the request logs in to its token, which takes the user PIN if the token is attended. */
    public boolean logsIn() {
        return logsIn;
    }

    /** Whether its body can have the size of a secret, or of a part of a backup. */
    public boolean mayBeLong() {
        return mayBeLong;
    }

    /**
     * Whether the last approval executes the change. If the request carries or returns a secret, or logs in to a token,
     * the requester has to repeat it instead.
     */
    public boolean executesOnApproval() {
        return supportsApproval() && !carriesSecret && !returnsSecret && !logsIn;
    }

    /** Whether a search of the audit log for changes includes it. */
    public boolean changesState() {
        return method.changes() && !isReadOnly;
    }
}
