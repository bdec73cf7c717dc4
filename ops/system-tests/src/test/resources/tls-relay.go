// Connects standard input and output to a server through Go's TLS. Usage: tls-relay ADDRESS DIRECTORY
package main

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"os"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	files := os.Args[2]
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(must(os.ReadFile(files + "/ca.pem")))
	own := must(tls.LoadX509KeyPair(files+"/client.pem", files+"/client.key"))
	server := must(tls.Dial("tcp", os.Args[1], &tls.Config{RootCAs: trusted, Certificates: []tls.Certificate{own}}))
	go io.Copy(os.Stdout, server)
	io.Copy(server, os.Stdin)
}
