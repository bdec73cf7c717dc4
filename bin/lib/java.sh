# Runs the programs with the JVM flags they need. Sourced by bin/craton and by the launcher of the node package.

# shellcheck source=bin/lib/layout.sh
. "$repo/bin/lib/layout.sh"

base_flags=("@$jvm_arguments/base.args")
node_flags=("@$jvm_arguments/node.args")
short_command_flags=("@$jvm_arguments/short-command.args")
no_logging=("@$jvm_arguments/no-logging.args")
backends_flag=-Dcraton.backends-directory=$backends_directory

java=

find_java() {
    local jdk
    [ -z "$java" ] || return 0
    jdk=$(java_home) || exit 1
    java=$jdk/bin/java
    export JAVA_HOME=$jdk
    # Flags from outside could open the node to a debugger or an agent.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
}

set_class_path() {
    CLASSPATH=$(class_path "$1")
    export CLASSPATH
}

# Runs the node program's "status" command. It starts faster with the cache of craton-admin, which requires that program's
# class path as a prefix.
status_program() {
    find_java
    # shellcheck disable=SC2046 # words on purpose
    CLASSPATH=$(class_path cli):$(class_path node) "$java" "${base_flags[@]}" "${short_command_flags[@]}" \
        $(aot_flags "$admin_aot_cache" "") io.craton.hsm.ops.Main status "$@"
}

ask_status() {
    status_program --home "$home" "$@"
}

# Runs a command that works on a stopped node's data.
offline_program() {
    find_java
    set_class_path node
    "$java" "${base_flags[@]}" "@$jvm_arguments/offline.args" ${TMPDIR:+"-Djava.io.tmpdir=$TMPDIR"} \
        "$backends_flag" io.craton.hsm.ops.Main "$@"
}

# Replaces this process with the main class $1 of craton-admin.
admin_program() {
    find_java
    set_class_path cli
    # shellcheck disable=SC2046 # words on purpose
    exec "$java" "${base_flags[@]}" "${short_command_flags[@]}" "${no_logging[@]}" "@$jvm_arguments/admin.args" \
        "$backends_flag" "-Dcraton.runbooks=$runbooks" $(aot_flags "$admin_aot_cache" "${ADMIN_AOT_CACHE_OUTPUT:-}") "$@"
}

# Runs a command that creates keys, certificates or configuration.
setup_program() {
    find_java
    CLASSPATH=$(class_path setup) "$java" "${base_flags[@]}" "${short_command_flags[@]}" "${no_logging[@]}" \
        "$backends_flag" "-Dcraton.installation=$repo" "-Dcraton.command=$command_name" \
        io.craton.hsm.ops.setup.SetupMain "$@"
}

# Sets the array "node_command" to the command that runs a node, without its arguments. "$@" are further JVM flags.
prepare_node() {
    find_java
    set_class_path node
    # shellcheck disable=SC2046,SC2206 # words on purpose
    node_command=("$java" "${base_flags[@]}" "${node_flags[@]}" "$@" ${TMPDIR:+"-Djava.io.tmpdir=$TMPDIR"}
        $(aot_flags "$aot_cache" "${AOT_CACHE_OUTPUT:-}") ${CRATON_NODE_JAVA_OPTS:-}
        "$backends_flag" "-Dcraton.site=$site" io.craton.hsm.ops.Main node)
}

# Replaces this process with development mode.
dev_program() {
    find_java
    set_class_path dev
    # glibc would keep a heap for each busy thread.
    export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-1}
    # shellcheck disable=SC2046,SC2086 # words on purpose
    exec "$java" "${base_flags[@]}" "@$jvm_arguments/dev.args" ${TMPDIR:+"-Djava.io.tmpdir=$TMPDIR"} \
        $(aot_flags "$dev_aot_cache" "${DEV_AOT_CACHE_OUTPUT:-}") ${CRATON_NODE_JAVA_OPTS:-} \
        "$backends_flag" "-Dcraton.site=$site" "-Dcraton.module=$module" io.craton.hsm.ops.dev.DevMain "$@"
}
