package gateway

import (
	"crypto/tls"
	"encoding/json"
	"net/http"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// The Access team of the sandbox's account.
const teamHost = "example.cloudflareaccess.com"

// serveTeam publishes the key with which cloudflared verifies Access tokens.
func serveTeam() {
	routes := http.NewServeMux()
	routes.HandleFunc("/cdn-cgi/access/certs", func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(jose.JSONWebKeySet{Keys: []jose.JSONWebKey{{Key: privateKey.Public()}}})
	})
	go http.Serve(tls.NewListener(listen(teamAddress, 443), serverTLS()), routes)
}

// accessHeader returns the header that Cloudflare adds after a login to the application with this audience.
func accessHeader(audience string) string {
	signer := must(jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: privateKey}, nil))
	claims := jwt.Claims{Issuer: "https://" + teamHost, Audience: jwt.Audience{audience}, Expiry: jwt.NewNumericDate(time.Now().Add(time.Hour))}
	return "Cf-Access-Jwt-Assertion: " + must(jwt.Signed(signer).Claims(claims).Serialize())
}
