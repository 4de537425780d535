package gateway

import (
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The team of the sandbox's account.
const issuer = "https://example.cloudflareaccess.com"

// team stands in for the Access login, which signs tokens.
type team struct{ key *rsa.PrivateKey }

func newTeam(t *testing.T) team {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	return team{key}
}

// RoundTrip answers cloudflared's request for the team's keys within this process.
func (m team) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.URL.String() != issuer+"/cdn-cgi/access/certs" {
		return http.DefaultTransport.RoundTrip(request)
	}
	response := httptest.NewRecorder()
	err := json.NewEncoder(response).Encode(jose.JSONWebKeySet{Keys: []jose.JSONWebKey{{Key: m.key.Public()}}})
	return response.Result(), err
}

// header returns the header that the edge adds after a login to the application with this audience.
func (m team) header(t *testing.T, audience string) string {
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: m.key}, nil)
	require.NoError(t, err)
	claims := jwt.Claims{Issuer: issuer, Audience: jwt.Audience{audience}, Expiry: jwt.NewNumericDate(time.Now().Add(time.Hour))}
	token, err := jwt.Signed(signer).Claims(claims).Serialize()
	require.NoError(t, err)
	return "Cf-Access-Jwt-Assertion: " + token
}

func TestAccess(t *testing.T) {
	team := newTeam(t)
	http.DefaultClient.Transport = team
	protected := []string{"wiki.example.com/", "site.example.com/admin", "route.example.com/"}
	awaitAll := func(t *testing.T, outcome string, headers ...string) {
		for _, url := range protected {
			await(t, outcome, url, headers...)
		}
	}
	logIn := func(t *testing.T) string {
		kubectl(t, "apply", "-f", "../../deploy/samples/ingress.yaml", "-f", "manifests/access.yaml")
		awaitAll(t, "403")
		return team.header(t, kubectl(t, "get", "accessapplication/login", "-o", "jsonpath={.status.cloudflareMetadata.aud}"))
	}
	refuses := func(t *testing.T, status, url string, headers ...string) {
		before := echoed.Load()
		outcome, _ := get(url, headers...)
		assert.Equal(t, status, outcome, url)
		assert.Equal(t, before, echoed.Load(), "%s reached a Pod", url)
	}
	runPod(t, "wiki", "--expose")
	token := logIn(t)

	t.Run("public paths", func(t *testing.T) {
		await(t, "wiki", "wiki.example.com/webhook/push")
		await(t, "wiki", "site.example.com/about")
	})
	t.Run("right audience", func(t *testing.T) { awaitAll(t, "wiki", token) })
	t.Run("no token or another audience", func(t *testing.T) {
		for _, url := range protected {
			refuses(t, "403", url)
			refuses(t, "403", url, team.header(t, "another"))
		}
	})
	for _, request := range []struct{ url, status string }{
		{"wiki.example.com/webhooks", "403"},
		{"wiki.example.com/webhook/../admin", "400"},
		{"wiki.example.com/webhook/%2e%2e/admin", "400"},
		{"wiki.example.com/webhook//..%2Fadmin", "400"},
		{"site.example.com/%61dmin/users", "403"},
		{"site.example.com/about/../admin", "400"},
		{"site.example.com/about/%2e%2e/admin", "400"},
		{"site.example.com//admin", "400"},
		{"site.example.com/%2Fadmin", "400"},
		{"site.example.com/./admin", "400"},
	} {
		t.Run(request.url, func(t *testing.T) {
			refuses(t, request.status, request.url)
			normalizes.Store(true)
			defer normalizes.Store(false)
			refuses(t, "403", request.url)
		})
	}
	t.Run("missing application", func(t *testing.T) {
		// Without this policy, the deletion waits for the hosts that would be left without a login.
		kubectl(t, "annotate", "accessapplication/login", "kflare.dev/deletion-policy=delete")
		kubectl(t, "delete", "accessapplication/login", "--timeout", deadline.String())
		awaitAll(t, "503")
		awaitAll(t, "503", token)
		await(t, "wiki", "wiki.example.com/webhook")
	})
	t.Run("recreated application", func(t *testing.T) {
		awaitAll(t, "wiki", logIn(t))
		refuses(t, "403", protected[0], token)
	})
}
