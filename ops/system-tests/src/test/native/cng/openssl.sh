#!/usr/bin/env bash
# OpenSSL's side of the tests of the key storage provider. Works in the directory $1.
#   prepare                       writes keys, ciphertexts and shared secrets for functions.c
#   check                         verifies what functions.c wrote, with the public keys in NAME.pem
#   ecdsa KEY SIGNATURE BYTES     verifies r and s over a hash of this size
set -euo pipefail
cd "$1"

hash() { head -c "$1" /dev/zero | tr '\0' h; }

oaep=(-pkeyopt rsa_padding_mode:oaep -pkeyopt rsa_oaep_md:sha256 -pkeyopt rsa_oaep_label:6c6162656c)

generate() { # NAME OPTION...
    openssl genpkey -quiet -out "$1.key" "${@:2}"
    openssl pkcs8 -topk8 -nocrypt -in "$1.key" -outform DER -out "$1.p8"
}

prepare() {
    generate rsa -algorithm RSA
    generate ec -algorithm EC -pkeyopt ec_paramgen_curve:P-384
    generate peer -algorithm EC -pkeyopt ec_paramgen_curve:P-384
    openssl req -x509 -key rsa.key -subj /CN=imported -outform DER -out rsa.der
    printf 'a message' >message
    openssl pkeyutl -encrypt -inkey rsa.key -in message -out message.pkcs1
    openssl pkeyutl -encrypt -inkey rsa.key -in message -out message.oaep "${oaep[@]}"
    openssl pkeyutl -derive -inkey ec.key -peerkey <(openssl pkey -pubout -in peer.key) -out secret
    { printf head; cat secret; printf tail; } >framed
    openssl dgst -sha256 -binary -out secret.hash framed
    openssl dgst -sha256 -binary -hmac key -out secret.hmac framed
}

verify() { # KEY SIGNATURE BYTES OPTION...
    hash "$3" >hash
    openssl pkeyutl -verify -pubin -inkey "$1" -sigfile "$2" -in hash "${@:4}"
}

ecdsa() {
    local digits half
    digits=$(od -An -v -tx1 "$2" | tr -d ' \n')
    half=$((${#digits} / 2))
    printf 'asn1=SEQUENCE:pair\n[pair]\nr=INTEGER:0x%s\ns=INTEGER:0x%s\n' "${digits:0:half}" "${digits:half}" >pair.cnf
    openssl asn1parse -genconf pair.cnf -noout -out pair.der
    verify "$1" pair.der "$3"
}

check() {
    for bits in 256 384 512; do
        verify rsa.pem rsa.sha$bits $((bits / 8)) -pkeyopt digest:sha$bits
    done
    verify rsa.pem rsa.pss 32 -pkeyopt digest:sha256 -pkeyopt rsa_padding_mode:pss -pkeyopt rsa_pss_saltlen:32
    ecdsa p256.pem p256.ecdsa 32
    ecdsa p384.pem p384.ecdsa 48
    ecdsa p521.pem p521.ecdsa 64
    openssl pkeyutl -decrypt -inkey rsa.key -in encrypted.oaep "${oaep[@]}" | cmp - message
}

"${@:2}"
