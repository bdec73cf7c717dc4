# shellcheck shell=bash disable=SC2034,SC2154 # java.sh and its users share these variables
# Where the programs are in an installation. It takes the place of bin/lib/layout.sh of the source tree.

readonly SERVICE_USER=craton-hsm
# Root and other users run the code in the start-up cache, so the nodes' user must not be able to influence it.
readonly TRAINING_USER=craton-hsm-train
readonly CONFIGURATION_DIRECTORY=/etc/craton-hsm
readonly STARTUP_CACHES=/var/cache/craton-hsm/startup

command_name="craton-hsm demo"

# A start-up cache fits only the files that it was made from, so each build has its own directory.
startup_cache=${CRATON_STARTUP_CACHE:-$STARTUP_CACHES/$(<"$repo/build-id")}
aot_cache=$startup_cache/node.aot
admin_aot_cache=$startup_cache/admin.aot
dev_aot_cache=$startup_cache/dev.aot
class_path_file=$repo/node.classpath

jvm_arguments=$repo/jvm
backends_directory=$repo/backends
site=$repo/site
runbooks=$site
module=$repo/demo/libcraton_hsm.so
token_tool=$repo/demo/craton-token
load_tool=$repo/demo/craton-load

default_home() {
    local user=${HOME:-$(getent passwd "$(id -u)" | cut -d : -f 6)}
    [ -n "${XDG_STATE_HOME:-}" ] || [ -w "$user" ] || die "you have no home directory; set CRATON_HOME to a directory for the demo"
    echo "${XDG_STATE_HOME:-$user/.local/state}/craton-hsm-demo"
}

java_home() {
    echo "$repo/runtime"
}

class_path() {
    local entries
    entries=$(<"$repo/$1.classpath")
    echo "$repo/${entries//:/:"$repo"/}"
}

# An installation is always built.
require_build() { :; }
build_sources() { :; }
build_if_stale() { :; }
