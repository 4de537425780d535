package gateway

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// expectation is a request with the outcome that `get` must return.
type expectation struct{ url, outcome string }

// The requests for manifests/paths.yaml.
var pathRequests = []expectation{
	{"paths.example.com/public", "shop"},
	{"paths.example.com/publicity", "404"},
	{"paths.example.com/admin/public", "404"},
	{"paths.example.com/public/a.txt", "files"},
	{"paths.example.com/public/a.txt/", "shop"},
	{"paths.example.com/public/a-txt", "shop"},
	{"paths.example.com/public/gone", "503"},
	{"paths.example.com/v2/users", "files"},
	{"paths.example.com/x/v2/", "404"},

	{"paths.example.com/%70ublic/a%2Etxt", "files"},
	{"paths.example.com/my%20files/a", "files"},
	{"paths.example.com/my%2520files/a", "404"},
	{"paths.example.com/admin%0A/public", "404"},

	{"paths.example.com/public/..", "400"},
	{"paths.example.com/public/../admin", "400"},
	{"paths.example.com/public/..%2Fadmin", "400"},
	{"paths.example.com/public/%2e%2E/admin", "400"},
	{"paths.example.com/public/..%5Cadmin", "400"},
	{"paths.example.com/public/a..b/...?next=/../", "shop"},
	{"dots.example.com/public/..%2Fadmin", "shop"},
}

func TestIngress(t *testing.T) {
	runPod(t, "shop")
	runPod(t, "files", "--expose")
	kubectl(t, "apply", "-f", "../../deploy/samples/ingress.yaml", "-f", "manifests/paths.yaml")
	await(t, "shop", "shop.example.com/")
	awaitPaths(t)

	// The sample publishes all paths, so none is hidden behind `..`.
	expect(t, []expectation{
		{"shop.example.com/cart?item=a%26b", "shop"},
		{"shop.example.com/a/../b", "shop"},
		{"shop.example.com/a/..%2Fb%20c", "shop"},
	})
	expect(t, pathRequests)
	t.Run("unknown host", func(t *testing.T) { await(t, "404", "shop.example.com/", "Host: other.example.com") })
}

// awaitPaths waits until both Ingresses of manifests/paths.yaml are served.
func awaitPaths(t *testing.T, headers ...string) {
	await(t, "shop", "dots.example.com/public", headers...)
	await(t, "shop", "paths.example.com/public", headers...)
	await(t, "files", "paths.example.com/v1/", headers...)
}

// expect sends each request once, in a subtest.
func expect(t *testing.T, requests []expectation, headers ...string) {
	for _, request := range requests {
		t.Run(request.url, func(t *testing.T) {
			before := echoed.Load()
			outcome, seen := get(request.url, headers...)
			assert.Equal(t, request.outcome, outcome)
			if seen.Pod == "" {
				assert.Equal(t, before, echoed.Load(), "the request reached a Pod")
			} else {
				assert.Equal(t, request.url, seen.Host+seen.Path, "the Pod must get the request unchanged")
			}
		})
	}
}
