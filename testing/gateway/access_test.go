package gateway

import "testing"

func TestAccess(t *testing.T) {
	protected := []string{"wiki.example.com/", "site.example.com/admin", "route.example.com/"}
	awaitAll := func(t *testing.T, outcome string, headers ...string) {
		for _, url := range protected {
			await(t, outcome, url, headers...)
		}
	}
	protect := func(t *testing.T) string {
		kubectl(t, "apply", "-f", "../../deploy/samples/ingress.yaml", "-f", "manifests/access.yaml")
		awaitAll(t, "403")
		return logIn(t, "login")
	}
	runPod(t, "wiki", "--expose")
	token := protect(t)

	t.Run("public paths", func(t *testing.T) {
		await(t, "wiki", "wiki.example.com/webhook/push")
		await(t, "wiki", "site.example.com/about")
	})
	t.Run("right audience", func(t *testing.T) { awaitAll(t, "wiki", token) })
	t.Run("no token or another audience", func(t *testing.T) {
		for _, url := range protected {
			refuses(t, "403", url)
			refuses(t, "403", url, accessHeader("another"))
		}
	})
	// These spellings must also fail at a cloudflared that kflare does not run, and that normalizes paths.
	normalizing := startReplica(t, withoutNormalizationVariable(podOf(t, "default", "web-cloudflared")), host{build: normalizingBuild})
	await(t, "wiki", "site.example.com/about", normalizing.via())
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
			refuses(t, "403", request.url, normalizing.via())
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
		awaitAll(t, "wiki", protect(t))
		refuses(t, "403", protected[0], token)
	})
}
