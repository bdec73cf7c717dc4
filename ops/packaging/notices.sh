# shellcheck shell=bash disable=SC2154 # bin/package sets the variables
# Collects the licence texts and notices of the components that components.sh finds. Sourced by lib.sh.

# Many jars do not contain their licence. This one has the text for each SPDX identifier.
readonly LICENCE_LIST=org.cyclonedx:cyclonedx-core-java:13.5.0

# Writes the notices for the components $1 to standard output.
print_notices() {
    local others name number file texts identifier
    local -A printed=()
    require_packages unzip || exit 1
    others=$(awk -F '|' -v own="$OWN_AUTHORS" '$5 != own' <<<"$1")
    cat <<EOF
Third-party software in Craton HSM $version

This file lists the components, then their own licence and notice files, then the text of each
licence. The authors of a component hold its copyright. The components are unmodified. Their source
code is at Maven Central, at https://snapshot.debian.org, and with the vendor of the Java runtime.
EOF
    [ -n "$others" ] || { printf '\nThis package contains no third-party software.\n' && return; }
    awk -F '|' '{ printf "\n%s %s\n  Authors: %s\n", $1, $2, $5; if ($4 != "") printf "  Licence: %s\n", $4 }' <<<"$others"
    while IFS='|' read -r name number _ _ _ file; do
        print_own_notices "$name $number" "$file"
    done <<<"$others"
    texts=$(cached "licences-${LICENCE_LIST##*:}" unpack_artifact "$LICENCE_LIST" 'licenses/*.txt')
    for identifier in $(cut -d '|' -f 4 <<<"$others" | tr -d '()' | tr ' ' '\n' | grep -vxE 'AND|OR|WITH' | sort -u); do
        print_text "Licence $identifier" "$texts/licenses/$identifier.txt"
    done
}

# Prints the notices of the component $1 from $2: a jar, the directory legal/ of a runtime, or a text.
print_own_notices() {
    local entry
    case $2 in
        *.jar)
            while read -r entry; do
                unzip -p "$2" "$entry" >"$work/.notice"
                print_text "$1: $entry" "$work/.notice"
            done < <(unzip -Z1 "$2" | grep -iE '(licen[cs]e|notice|copying)[^/]*$' | grep -v '\.class$' | sort)
            # Fails after an upgrade, until someone has checked what the new version embeds.
            if compgen -G "$packaging/embedded/${1% *}-[0-9]*.txt" >/dev/null; then
                print_text "$1: embedded software" "$packaging/embedded/${1/ /-}.txt"
            fi
            ;;
        */legal)
            while read -r entry; do
                print_text "$1: $entry" "$2/$entry"
            done < <(find -L "$2" -type f -printf '%P\n' | sort)
            ;;
        *)
            print_text "$1: ${2##*/}" "$2"
            # Debian's copyright files refer to these, which other systems lack.
            for entry in /usr/share/common-licenses/*; do
                ! grep -qE "$entry([^-]|$)" "$2" || print_text "$entry" "$entry"
            done
            ;;
    esac
}

# Prints the file $2 under the title $1, or refers to an earlier file with the same text.
print_text() {
    local digest
    [ -r "$2" ] || die "the text for \"$1\" is missing: $2"
    digest=$(sha256sum <"$2")
    printf '\n======== %s\n\n' "$1"
    if [ -n "${printed[$digest]:-}" ]; then
        echo "See \"${printed[$digest]}\" above."
    else
        printed[$digest]=$1
        cat "$2"
    fi
}
