package gateway

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"log"
	"time"
)

// One key serves the edge, the Access team and Traefik. Every cloudflared trusts its self-signed certificate.
var (
	privateKey     = must(rsa.GenerateKey(rand.Reader, 2048))
	keyPEM         = pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(privateKey)})
	certificatePEM = selfSigned("h2.cftunnel.com", "quic.cftunnel.com", probeServerName, teamHost, "*.example.com")
)

func selfSigned(names ...string) []byte {
	template := &x509.Certificate{DNSNames: names, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour)}
	certificate := must(x509.CreateCertificate(rand.Reader, template, template, privateKey.Public(), privateKey))
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})
}

func serverTLS(protocols ...string) *tls.Config {
	return &tls.Config{Certificates: []tls.Certificate{must(tls.X509KeyPair(certificatePEM, keyPEM))}, NextProtos: protocols}
}

// must ends the tests if the setup of a stand-in fails.
func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}
