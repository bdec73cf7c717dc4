# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# Finds the software in a staged tree, and writes its licence notices and its bill of materials. Sourced by lib.sh.
#
# A component is a line: name|version|package URL|licence|authors|its jar, or else where its notices are

list_components() {
    local root=$1 file
    while read -r file; do
        case $file in
            */backends/*/provider.jar) provider_component "$file" ;;
            */runtime/lib/* ) ;;
            *.jar) jar_component "$(basename "$file" .jar)" "$file" ;;
            */runtime/release) runtime_component "$file" ;;
            */libcraton_hsm.so) openssl_component "$file" ;;
            */craton_hsm.dll) openssl_component "$file" && mingw_components ;;
            */var/lib/dpkg/status.d/*) debian_component "${file##*/}" ;;
            */site/_static/mermaid-*.LICENSE) site_components "$file" ;;
        esac
    done < <(find "$root" -type f | sort) | sort -s -u -t '|' -k 1,3
}

# $1 is NAME-VERSION or NAME-VERSION-CLASSIFIER, as Maven names the file $2.
jar_component() {
    local name=${1%%-[0-9]*} number qualifier="" pattern group licence authors
    number=${1#"$name"-}
    if [[ $number =~ ^(.*)-(linux.*|native)$ ]]; then
        number=${BASH_REMATCH[1]} qualifier="?classifier=${BASH_REMATCH[2]}"
    fi
    if grep -qxF "$name" <<<"$own_artifacts"; then
        echo "$name|$version|pkg:maven/io.craton.hsm/$name@$version|Apache-2.0|$OWN_AUTHORS|$2"
        return
    fi
    while IFS='|' read -r pattern group licence authors; do
        # shellcheck disable=SC2053 # a pattern on purpose
        if [[ $pattern != "#"* && $1 == $pattern ]]; then
            echo "$name|$number|pkg:maven/$group/$name@$number$qualifier|$licence|$authors|$2"
            return
        fi
    done <"$packaging/components.txt"
    die "the licence of $1.jar is unknown; add it to ops/packaging/components.txt"
}

# The build records the package URL of each provider in a manifest.
provider_component() {
    local url
    require_packages unzip || exit 1
    url=$(unzip -p "$(dirname "$1")"/../../lib/crypto-backend-module-*.jar META-INF/MANIFEST.MF | sed -z 's/\r//g; s/\n //g' |
        sed -n "s/^Provider-$(basename "$(dirname "$1")"): //p")
    [ -n "$url" ] || die "the origin of $1 is unknown"
    url=${url/\?classifier=/-}
    jar_component "$(basename "${url/@/-}")" "$1"
}

runtime_component() {
    local number vendor
    find_java
    number=$(sed -n 's/^JAVA_VERSION="\(.*\)"$/\1/p' "$1")
    vendor=$(sed -n 's/^IMPLEMENTOR="\(.*\)"$/\1/p' "$JAVA_HOME/release")
    echo "openjdk|$number|pkg:generic/openjdk@$number|GPL-2.0-only WITH Classpath-exception-2.0|Oracle and others; built by $vendor|${1%/*}/legal"
}

openssl_component() {
    local number
    number=$(grep -a -o -m 1 'linked with OpenSSL [0-9][0-9a-z.]*' "$1") || die "$1 does not contain an OpenSSL version string"
    echo "openssl|${number##* }|pkg:generic/openssl@${number##* }|Apache-2.0|The OpenSSL Project Authors|/usr/share/doc/libssl-dev/copyright"
}

# The files for Windows contain parts of both.
mingw_components() {
    local number
    number=$(dpkg-query --show --showformat '${source:Upstream-Version}' mingw-w64-x86-64-dev)
    echo "mingw-w64|$number|pkg:generic/mingw-w64@$number|ZPL-2.1|The mingw-w64 project|/usr/share/doc/mingw-w64-common/copyright"
    number=$(dpkg-query --show --showformat '${Version}' gcc-mingw-w64-x86-64-win32)
    echo "libgcc|${number%%-*}|pkg:generic/gcc@${number%%-*}|GPL-3.0-or-later WITH GCC-exception-3.1|Free Software Foundation, Inc.|/usr/share/doc/gcc-mingw-w64-base/copyright"
}

# Files of this machine's package $1.
debian_component() {
    local number
    number=$(dpkg-query --show --showformat '${Version}\n' "$1" | sed -n 1p)
    echo "$1|$number|pkg:deb/debian/$1@${number//+/%2B}||see its copyright file from Debian|/usr/share/doc/$1/copyright"
}

# The scripts and styles of the documentation. $1 is Mermaid's licence, whose name has the version.
site_components() {
    local name number
    for name in furo libjs-jquery libjs-lunr libjs-sphinxdoc libjs-underscore python3-pygments python3-sphinx-copybutton; do
        debian_component "$name"
    done
    number=$(basename "${1##*-}" .LICENSE)
    echo "mermaid|$number|pkg:npm/mermaid@$number|MIT AND ISC AND BSD-3-Clause AND Apache-2.0|Knut Sveidqvist; includes D3, DOMPurify and others|$1"
}

# Writes a CycloneDX document for the file named $1 with the components $2 to standard output.
print_bill_of_materials() {
    local name number url licence authors file separator=""
    cat <<EOF
{
  "bomFormat": "CycloneDX",
  "specVersion": "1.6",
  "version": 1,
  "metadata": {
    "timestamp": "$(date -u +%Y-%m-%dT%H:%M:%SZ -d "@$SOURCE_DATE_EPOCH")",
    "component": {"type": "application", "name": "$1", "version": "$version", "licenses": [{"expression": "Apache-2.0"}]}
  },
  "components": [
EOF
    while IFS='|' read -r name number url licence authors file; do
        [ -n "$name" ] || continue
        printf '%b    {"type": "library", "bom-ref": "%s", "name": "%s", "version": "%s", "purl": "%s", "publisher": "%s"' \
            "$separator" "$url" "$name" "$number" "$url" "$authors"
        [ -z "$licence" ] || printf ', "licenses": [{"expression": "%s"}]' "$licence"
        [[ $file != *.jar ]] || printf ', "hashes": [{"alg": "SHA-256", "content": "%s"}]' "$(sha256sum <"$file" | cut -c 1-64)"
        printf '}'
        separator=',\n'
    done <<<"$2"
    printf '\n  ]\n}\n'
}

# Writes THIRD-PARTY-NOTICES for the tree $1 into directory $2, and the bill of materials next to the file $3 that will
# contain the tree.
describe_contents() {
    local components own_artifacts
    own_artifacts=$(cd "$repo" && sed -n 's|.*<module>\(.*\)</module>.*|\1/pom.xml|p' pom.xml |
        xargs sed -n 's|^  <artifactId>\(.*\)</artifactId>$|\1|p')
    components=$(list_components "$1")
    mkdir -p "$2"
    print_notices "$components" >"$2/THIRD-PARTY-NOTICES"
    [ -z "$fast" ] || return 0
    print_bill_of_materials "$(basename "$3")" "$components" >"$3.cdx.json.new"
    publish "$3.cdx.json"
}
