package gateway

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	core "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The cloudflared of the default tunnel.
const (
	defaultNamespace  = "kflare-system"
	defaultDeployment = "controlled-cloudflared-connector"
	// As the quick start sets it.
	defaultReplicas = 2
)

// A cloudflared that normalizes these paths matches a public rule, but the Service gets a path below /admin.
const (
	pastPublicPath = "api.example.com/admin/..%2Fapi"
	pastLogin      = "blog.example.com/admin/..%2Fwebhook"
)

// Requests without a token, for the quick start and manifests/beside-login.yaml.
var anonymousRequests = []expectation{
	{"blog.example.com/", "403"},
	{"blog.example.com/admin", "403"},
	{"blog.example.com/webhooks", "403"},
	{"blog.example.com/webhook/push", "blog"},
	{"blog.example.com/webhook/../admin", "400"},
	{"blog.example.com/webhook/%2e%2e/admin", "400"},
	{pastLogin, "400"},
	{"api.example.com/api/users", "shop"},
	{"api.example.com/admin", "404"},
	{"api.example.com/api/..%2Fadmin", "400"},
	{pastPublicPath, "400"},
}

func TestQuic(t *testing.T) {
	testQuickStart(t, "quic")
	t.Run("a Tunnel with a TunnelConfiguration", func(t *testing.T) {
		kubectl(t, "apply", "-f", "manifests/managed.yaml")
		kubectl(t, "wait", "--for=condition=Ready", "--timeout", deadline.String(), "tunnel/own")
		tunnel := kubectl(t, "get", "tunnel/own", "-o", "jsonpath={.status.tunnelID}")
		await(t, "shop", tunnel+tunnelDomain+"/", "Host: own.example.com")
		// These rules have no guard against `..`, so they are safer with Cloudflare's default.
		assert.False(t, slices.ContainsFunc(podOf(t, "default", "own-cloudflared").Spec.Containers[0].Env, isNormalizationVariable))
	})
}

func TestHttp2(t *testing.T) { testQuickStart(t, "http2") }

func testQuickStart(t *testing.T, protocol string) {
	token := startQuickStart(t, protocol)
	runPod(t, "files", "--expose")
	kubectl(t, "apply", "-f", "manifests/paths.yaml")

	t.Run("paths and login", func(t *testing.T) { checkRules(t, token) })
	t.Run("paths and login with a build that normalizes", func(t *testing.T) {
		replica := startReplica(t, defaultPod(t), host{build: normalizingBuild})
		checkRules(t, token, replica.via())
	})
	t.Run("that build lets requests through without kflare's variable", func(t *testing.T) {
		replica := startReplica(t, withoutNormalizationVariable(defaultPod(t)), host{build: normalizingBuild})
		await(t, "403", "blog.example.com/admin", replica.via())
		expect(t, []expectation{{pastPublicPath, "shop"}, {pastLogin, "blog"}}, replica.via())
	})
	t.Run("no request is lost while the rules change", func(t *testing.T) {
		startLoad(t, token)
		for n := range 10 {
			path := fmt.Sprint("/version-", n)
			changePath(t, path)
			await(t, "shop", "api.example.com"+path)
		}
	})
	t.Run("a deleted Pod finishes its request", func(t *testing.T) {
		replicas := awaitReplicas(t, protocol)
		startLoad(t, token)
		// Both in turn, because only one of them carries the load.
		for _, replica := range replicas {
			checkDrain(t, replica)
			awaitReplicas(t, protocol)
		}
	})
}

// startQuickStart starts the backends, waits until the tunnel serves them, and returns the header of a login.
func startQuickStart(t *testing.T, protocol string) string {
	runPod(t, "blog")
	runPod(t, "shop", "--expose")
	awaitReplicas(t, protocol)
	kubectl(t, "rollout", "status", "--namespace", defaultNamespace, "--timeout", deadline.String(), "deployment", defaultDeployment)
	token := logIn(t, "blog.example.com")
	await(t, "blog", "blog.example.com/", token)
	kubectl(t, "apply", "-f", "manifests/beside-login.yaml")
	await(t, "blog", "blog.example.com/webhook")
	await(t, "shop", "api.example.com/api")
	return token
}

func defaultPod(t *testing.T) *core.Pod { return podOf(t, defaultNamespace, defaultDeployment) }

// awaitReplicas waits until the default tunnel's Pods are connected with this protocol.
func awaitReplicas(t *testing.T, protocol string) (replicas []*container) {
	t.Helper()
	eventually(t, func(c *assert.CollectT) {
		var list core.PodList
		require.NoError(c, cluster.List(t.Context(), &list, client.InNamespace(defaultNamespace)))
		replicas = nil
		for _, pod := range list.Items {
			if runsCloudflared(&pod) {
				replica := pods.containerOf(&pod)
				require.NotNil(c, replica, "%s has not started", pod.Name)
				assertConnected(c, replica, protocol)
				replicas = append(replicas, replica)
			}
		}
		assert.Len(c, replicas, defaultReplicas)
	})
	return replicas
}

// changePath replaces the second path of api.example.com.
func changePath(t *testing.T, path string) {
	patch := fmt.Sprintf(`[{"op": "replace", "path": "/spec/rules/0/http/paths/1/path", "value": %q}]`, path)
	kubectl(t, "patch", "ingress/api", "--type=json", "--patch", patch)
}

func checkRules(t *testing.T, token string, headers ...string) {
	awaitPaths(t, headers...)
	expect(t, pathRequests, headers...)
	expect(t, anonymousRequests, headers...)
	expect(t, []expectation{{"blog.example.com/admin?with=token", "blog"}}, append(headers, token)...)
	expect(t, []expectation{{"blog.example.com/admin?with=another-audience", "403"}}, append(headers, accessHeader("another"))...)
}

// startLoad sends requests until the test ends, and fails it unless each gets the right response.
func startLoad(t *testing.T, token string) {
	var visitors sync.WaitGroup
	for _, request := range slices.Repeat([]expectation{{"blog.example.com/", "blog"}, {"api.example.com/api", "shop"}}, 4) {
		visitors.Go(func() {
			outcomes := map[string]int{}
			for t.Context().Err() == nil {
				outcome, _ := get(request.url, token)
				outcomes[outcome]++
			}
			t.Logf("%s: %v", request.url, outcomes)
			assert.Equal(t, map[string]int{request.outcome: outcomes[request.outcome]}, outcomes, request.url)
		})
	}
	t.Cleanup(visitors.Wait)
}

// checkDrain deletes the replica's Pod while a backend holds a request that came through it.
func checkDrain(t *testing.T, replica *container) {
	outcomes := make(chan string, 1)
	go func() {
		outcome, _ := get("api.example.com/api?hold", replica.via())
		outcomes <- outcome
	}()
	var release chan struct{}
	select {
	case release = <-held:
	case outcome := <-outcomes:
		require.Fail(t, "the request did not reach its backend", outcome)
	}
	kubectl(t, "delete", "pod", "--namespace", defaultNamespace, replica.name)
	await(t, fmt.Sprint(statusTunnelDown), "api.example.com/api", replica.via())
	assert.Never(t, replica.hasExited, 2*time.Second, pollInterval, "cloudflared did not wait for the request")
	close(release)
	assert.Equal(t, "shop", <-outcomes)
	<-replica.exited
	assert.True(t, replica.process.ProcessState.Success(), "cloudflared ended with %v", replica.process.ProcessState)
}
