# shellcheck shell=bash disable=SC2154 # bin/bench sets the variables
# The run time of the packaged craton-admin, compared with curl and an empty JVM. Sourced by bin/bench.

# Unpacks the tarball of craton-admin into the new directory $1.
install_admin() {
    local tarball
    tarball=$("$repo/bin/package" --fast --out "$work" admin-tarball)
    mkdir "$1"
    tar -C "$1" --strip-components=1 -xf "$tarball"
}

# Runs a command, and appends its wall-clock and processor time in seconds to the file $work/$1.
timed() {
    local TIMEFORMAT='%3R %3U %3S' LC_ALL=C
    { time "${@:2}" >"$work/output" 2>&1; } 2>>"$work/$1" ||
        { echo "bin/bench: ${*:2} failed: $(tail -n 1 "$work/output")" >&2; exit 1; }
}

wall_millis() { awk '{ print $1 * 1000 }' "$work/$1" | median; }

admin_row() { # FILE TITLE
    awk -v title="$2" -v wall="$(wall_millis "$1")" -v curl="$(wall_millis curl)" -v jvm="$(wall_millis jvm)" \
        -v processor="$(awk '{ print ($2 + $3) * 1000 }' "$work/$1" | median)" \
        'BEGIN { printf "| %s | %.0f | %.0f | %.1f | %.1f |\n", title, wall, processor, wall / curl, wall / jvm }'
}

admin() {
    local root=$work/admin load
    local request=(curl --silent --show-error --fail --noproxy '*' --cacert "$CRATON_ADMIN_CA" --cert "$CRATON_ADMIN_CERTIFICATE"
        --key "$CRATON_ADMIN_KEY" "${CRATON_ADMIN_ENDPOINT%%,*}/api/v1/cluster")
    install_admin "$root"
    for _ in $(seq "$rounds"); do
        timed uncached "$root/bin/craton-admin" status
    done
    "$root/bin/create-cache" >&2
    # A node that has just started has not compiled its side of the handshake yet.
    for _ in $(seq $((rounds * 20))); do
        timed warm-up "${request[@]}"
    done
    load=$(cut -d' ' -f1-3 /proc/loadavg)
    for _ in $(seq $((rounds * 3))); do
        timed status "$root/bin/craton-admin" status
        timed curl "${request[@]}"
        timed jvm "$root/runtime/bin/java" -version
    done
    printf '| command | wall time, ms | processor time, ms | ratio to curl | ratio to the empty JVM |\n|---|---|---|---|---|\n'
    admin_row status "\`craton-admin status\`"
    admin_row uncached "the same without the start-up cache"
    admin_row curl "curl with the same request"
    admin_row jvm "\`java -version\`"
    printf '\nLoad averages on %s processors: %s before, %s after.\n' "$(nproc)" "$load" "$(cut -d' ' -f1-3 /proc/loadavg)"
}
