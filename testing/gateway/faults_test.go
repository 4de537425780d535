package gateway

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	core "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// kflare warns after two minutes, but reads the connectors only from time to time.
	warningDeadline = 4 * time.Minute
	warningText     = "has not applied"
)

func TestFaults(t *testing.T) {
	token := startQuickStart(t, "quic")
	// The fallback takes minutes, so this replica starts first and is checked last.
	blocked := startReplica(t, defaultPod(t), host{dropsUDP: true})
	startupError := make(chan error, 1)
	go func() { startupError <- blocked.awaitStartup() }()

	wildcard := host{searches: []string{wildcardDomain}}
	t.Run("a wildcard in the search domain gets no request", func(t *testing.T) {
		replica := startReplica(t, defaultPod(t), wildcard)
		await(t, "404", "api.example.com/", replica.via())
		expect(t, []expectation{{"api.example.com/api", "shop"}, {"blog.example.com/", "blog"}}, replica.via(), token)
	})
	t.Run("it gets the request without kflare's dnsConfig", func(t *testing.T) {
		pod := defaultPod(t)
		pod.Spec.DNSConfig = nil
		await(t, "wildcard", "api.example.com/api", startReplica(t, pod, wildcard).via())
	})
	t.Run("a rejected configuration is reported", testRejectedConfiguration)
	t.Run("without UDP, HTTP2 connects before the startup probe gives up", func(t *testing.T) {
		require.NoError(t, <-startupError)
		eventually(t, func(t *assert.CollectT) { assertConnected(t, blocked, "http2") })
		await(t, "blog", "blog.example.com/", blocked.via(), token)
	})
}

func testRejectedConfiguration(t *testing.T) {
	kubectl(t, "apply", "-f", "manifests/endpoints.yaml")
	assert.Empty(t, notAppliedEvents(t, "blog"))
	assert.NotContains(t, kflare(t, "check"), warningText)
	kubectl(t, "apply", "-f", "manifests/missing-ca-pool.yaml")
	eventually(t, func(t *assert.CollectT) { assert.Positive(t, rejections.Load()) })
	changePath(t, "/second")

	// Nothing in Kubernetes shows the fault: a new Pod is ready, although it has no rules.
	replica := startReplica(t, defaultPod(t), host{})
	await(t, "503", "api.example.com/api", replica.via())
	assert.True(t, replica.isReady())

	assert.EventuallyWithT(t, func(c *assert.CollectT) {
		for _, ingress := range []string{"secure", "api", "blog"} {
			assert.NotEmpty(c, notAppliedEvents(t, ingress), "Ingress %s has no Warning", ingress)
		}
	}, warningDeadline, time.Second)
	assert.Contains(t, kflare(t, "check"), warningText)
	assert.Contains(t, kflare(t, "status", "blog.example.com"), warningText)
	// The old Pods still serve the path that was removed.
	expect(t, []expectation{{"api.example.com/first", "shop"}, {"api.example.com/second", "404"}})

	kubectl(t, "annotate", "--overwrite", "ingress/secure", "kflare.dev/ca-pool=/etc/origin-ca/ca.crt")
	await(t, "404", "api.example.com/first")
	await(t, "shop", "api.example.com/second", replica.via())
	eventually(t, func(c *assert.CollectT) { assert.NotContains(c, kflare(t, "check"), warningText) })
	rejections.Store(0)
}

func notAppliedEvents(t *testing.T, ingress string) []core.Event {
	var events core.EventList
	assert.NoError(t, cluster.List(t.Context(), &events, client.MatchingFields{
		"involvedObject.kind": "Ingress", "involvedObject.name": ingress, "type": "Warning", "reason": "ConfigurationNotApplied",
	}))
	return events.Items
}

// kflare returns the output of a command that must succeed, without its line wrapping.
// It finds the cluster and the sandbox through KUBECONFIG and CLOUDFLARE_API_URL.
func kflare(t *testing.T, arguments ...string) string {
	output, err := exec.Command(os.Getenv("KFLARE"), arguments...).CombinedOutput()
	t.Logf("kflare %v:\n%s", arguments, output)
	assert.NoError(t, err, "kflare %v", arguments)
	return strings.Join(strings.Fields(string(output)), " ")
}
