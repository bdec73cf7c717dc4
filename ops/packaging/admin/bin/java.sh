# shellcheck shell=sh disable=SC2034,SC2154 # the scripts in this directory set "root" and use "cache"

cache=$root/cache/admin.aot

# Replaces this process with the JVM. A start-up cache that does not fit is ignored without a message.
exec_java() {
    # Flags from outside could let an agent read PINs, and the JVM would announce them on every run.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    exec "$root/runtime/bin/java" "@$root/jvm/base.args" "@$root/jvm/short-command.args" "@$root/jvm/no-logging.args" \
        "@$root/jvm/admin.args" -Xlog:disable '-Xlog:all=warning,cds*=off,aot*=off:stderr' \
        "-Dcraton.backends-directory=$root/backends" "-Dcraton.runbooks=$root/site" -cp "@CLASS_PATH@" "$@"
}
