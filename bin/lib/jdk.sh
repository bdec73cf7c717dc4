# Finds a JDK 25 and Maven 3.10, and runs Maven. Sourced by the scripts in bin.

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

# Puts Maven 3.10 or later on the PATH. Debian's is older, so it may have to be downloaded, once. Needs packages.sh.
require_maven() {
    local version=3.10.3 sha256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1
    local home=${XDG_CACHE_HOME:-${HOME:-$repo/target}/.cache}/craton-hsm/apache-maven-$version jdk draft
    jdk=$(find_jdk_25) || return
    [[ ! $(JAVA_HOME=$jdk mvn -B --version 2>/dev/null) =~ Apache\ Maven\ (3\.[1-9][0-9]|[4-9]\.) ]] || return 0
    if [ ! -d "$home" ]; then
        require_packages curl ca-certificates || return
        echo "Downloading Maven $version to $home" >&2
        mkdir -p "${home%/*}" && draft=$(mktemp -d "$home.XXXX") || return
        curl -fsS --max-time 300 --retry 2 -o "$draft/archive" \
            "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz" &&
            sha256sum --check --quiet <<<"$sha256  $draft/archive" >&2 &&
            tar -C "$draft" -xzf "$draft/archive" &&
            mv -T "$draft/apache-maven-$version" "$home" || true
        rm -rf "$draft"
    fi
    if [ ! -d "$home" ]; then
        echo "missing: Maven 3.10 or later. Download it from https://maven.apache.org, and put it on the PATH." >&2
        return 1
    fi
    export PATH=$home/bin:$PATH
}

# Unpacks the files that match $2 from the Maven artifact $1 into the directory $3.
unpack_artifact() {
    local jdk
    jdk=$(find_jdk_25) && require_maven || return
    (cd "$repo" && JAVA_HOME=$jdk mvn -q -B -N dependency:unpack "-Dartifact=$1" "-Dmdep.unpack.includes=$2" \
        "-DoutputDirectory=$3" -Dmdep.overWriteReleases=true >&2)
}
