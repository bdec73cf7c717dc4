package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;

/** The parts of a file, which operators with different roles can apply one after another, in this order. */
enum Section {
    tokens(AdminOperation.TOKEN_CREATE),
    keys(AdminOperation.KEY_GENERATE),
    applications(AdminOperation.APPLICATION_CREATE),
    backups(AdminOperation.BACKUP_SCHEDULE_SET),
    providers(AdminOperation.PROVIDER_SET),
    roles(AdminOperation.ROLE_GRANT),
    approvals(AdminOperation.APPROVAL_RULE_SET);

    /** Only to refuse a plan before its first change. The nodes check every request. */
    final Permission permission;

    Section(AdminOperation typical) {
        this.permission = typical.permission().orElseThrow();
    }
}
