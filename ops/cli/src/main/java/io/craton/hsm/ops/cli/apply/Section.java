package io.craton.hsm.ops.cli.apply;

/** The parts of a file, which operators with different roles can apply one after another, in this order. */
enum Section {
    tokens("security-officer"),
    keys("crypto-officer"),
    applications("security-officer"),
    backups("cluster-admin");

    /** Only to refuse a plan before its first change. The nodes check every request. */
    final String role;

    Section(String role) {
        this.role = role;
    }
}
