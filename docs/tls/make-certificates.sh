#!/bin/sh
# Makes the key and the certificate for the nodes of a cluster, valid for a year, and a CA unless there is one.
# Run it again to renew them. Nodes need tls.key, tls.crt and ca.crt; keep ca.key away from them.
set -eu

directory=${1:?Usage: make-certificates.sh DIRECTORY [DNS-NAME]}
name=${2:-nodes.internal}

umask 077
mkdir -p "$directory"
cd "$directory"

new_key() {
	openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -out "$1"
}

# sign KEY SUBJECT EXTENSIONS OPTION...
sign() {
	openssl req -new -key "$1" -subj "/CN=$2" -out request
	printf "$3" >extensions
	shift 3
	openssl x509 -req -sha256 -in request -extfile extensions -set_serial "0x$(openssl rand -hex 16)" "$@"
	rm request extensions
}

if [ ! -e ca.crt ]; then
	new_key ca.key
	sign ca.key "ProcessHub CA $(openssl rand -hex 4)" \
		'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\n' \
		-signkey ca.key -days 3650 -out ca.crt
fi

new_key tls.key.new
sign tls.key.new "$name" \
	"keyUsage=critical,digitalSignature\nextendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=DNS:$name\n" \
	-CA ca.crt -CAkey ca.key -days 365 -out tls.crt.new
mv tls.key.new tls.key
mv tls.crt.new tls.crt
