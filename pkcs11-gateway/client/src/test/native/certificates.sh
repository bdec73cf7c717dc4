#!/bin/sh
# Makes the certificates of the tests in directory $1: two authorities, of which the first certifies a node and a client, the second somebody else.
set -eu
mkdir -p "$1"
cd "$1"

new() {
    name=$1
    shift
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj "/CN=$name" -keyout "$name.key" -out "$name.pem" "$@" 2>new.log || {
        cat new.log >&2
        exit 1
    }
}

of() {
    new "$1" -CA "$2.pem" -CAkey "$2.key" -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=critical,CA:FALSE
}

new ca
new other
of node ca
of client ca
of stranger other
