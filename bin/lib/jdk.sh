# Finds a JDK 25, and runs Maven with it. Sourced by the scripts in bin.

# Whether $1 is the home of a JDK 25, according to its release file. A JRE is rejected because it has no javac.
is_jdk_25() {
    [ -x "$1/bin/javac" ] && [ -r "$1/release" ] && grep -q '^JAVA_VERSION="25[".]' "$1/release"
}

# Prints the home of a JDK 25. Searches JAVA_HOME, then PATH, then common locations. Prints an error if there is none.
find_jdk_25() {
    local candidate on_path user=${HOME:-/nonexistent}
    on_path=$(command -v java || true)
    [ -z "$on_path" ] || on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
    for candidate in "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* /opt/* /opt/java/* /usr/local/* /usr/local/lib/jvm/* \
        "$user"/.sdkman/candidates/java/* "$user"/.jdks/* "$user"/.local/share/jdks/* "$user"/.asdf/installs/java/*; do
        if [ -n "$candidate" ] && is_jdk_25 "$candidate"; then
            printf '%s\n' "$candidate"
            return 0
        fi
    done
    echo "missing: a JDK 25 (searched JAVA_HOME, PATH, /usr/lib/jvm, /opt, /usr/local, ~/.sdkman, ~/.jdks)." >&2
    echo "Download one from https://adoptium.net/temurin/releases/?version=25 and set JAVA_HOME to it." >&2
    return 1
}

# Unpacks the files that match $2 from the Maven artifact $1 into the directory $3.
unpack_artifact() {
    local jdk
    jdk=$(find_jdk_25) || return
    (cd "$repo" && JAVA_HOME=$jdk mvn -q -B -N dependency:unpack "-Dartifact=$1" "-Dmdep.unpack.includes=$2" \
        "-DoutputDirectory=$3" -Dmdep.overWriteReleases=true >&2)
}
