package gateway

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestIngress(t *testing.T) {
	runPod(t, "shop")
	runPod(t, "files", "--expose")
	kubectl(t, "apply", "-f", "../../deploy/samples/ingress.yaml", "-f", "manifests/paths.yaml")
	await(t, "shop", "shop.example.com/")
	await(t, "shop", "dots.example.com/public")
	await(t, "files", "paths.example.com/v1/")

	for _, request := range []struct{ url, outcome string }{
		// The sample publishes all paths, so none is hidden behind `..`.
		{"shop.example.com/cart?item=a%26b", "shop"},
		{"shop.example.com/a/../b", "shop"},
		{"shop.example.com/a/..%2Fb%20c", "shop"},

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
	} {
		t.Run(request.url, func(t *testing.T) {
			outcome, seen := get(request.url)
			assert.Equal(t, request.outcome, outcome)
			if seen.Pod != "" {
				assert.Equal(t, request.url, seen.Host+seen.Path, "the Pod must get the request unchanged")
			}
		})
	}
	t.Run("unknown host", func(t *testing.T) { await(t, "404", "shop.example.com/", "Host: other.example.com") })
}
