package gateway

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/gateway-api/conformance/utils/kubernetes"
)

const (
	traefikAddress   = "10.3.0.1"
	headerHost       = "header.example.com"
	splitHost        = "split.example.com"
	addHTTPSListener = `[{"op": "add", "path": "/spec/listeners/-", "value": {"name": "websecure", "protocol": "HTTPS",
		"port": 8443, "hostname": "*.example.com", "tls": {"certificateRefs": [{"name": "wildcard"}]}}}]`
)

// Each subtest builds on the changes of those before it.
func TestTraefik(t *testing.T) {
	createTrustedCertificate(t)
	runPod(t, "blue", "--expose")
	runPod(t, "green", "--expose")
	kubectl(t, "apply", "-f", "manifests/published.yaml")
	await(t, "blue", traefikAddress+":8000", "Host: internal.example.com")
	await(t, "blue", headerHost)

	t.Run("header match", func(t *testing.T) { await(t, "green", headerHost, "Version: next") })
	t.Run("weighted split", func(t *testing.T) {
		// Traefik takes turns, so the shares are exact unless it reloads in between.
		eventually(t, func(t *assert.CollectT) {
			outcomes := map[string]int{}
			for range 40 {
				outcome, _ := get(splitHost)
				outcomes[outcome]++
			}
			assert.Equal(t, map[string]int{"blue": 30, "green": 10}, outcomes)
		})
	})
	t.Run("only accepted routes are published", func(t *testing.T) {
		awaitPublished(t, "http://"+traefikAddress+":8000", headerHost, splitHost)
		await(t, "404", headerHost, "Host: internal.example.com")
	})
	t.Run("an HTTPS listener is preferred", func(t *testing.T) {
		kubectl(t, "patch", "gateway/public", "--type=json", "--patch", addHTTPSListener)
		awaitPublished(t, "https://"+traefikAddress+":8443", headerHost, splitHost)
		await(t, "green", headerHost, "Version: next")
	})
	const service = "https://traefik.default.svc.cluster.local:443"
	t.Run("a Service as the origin", func(t *testing.T) {
		kubectl(t, "annotate", "gateway/public", "kflare.dev/origin-service=traefik")
		awaitPublished(t, service, headerHost, splitHost)
		await(t, "green", headerHost, "Version: next")
	})
	t.Run("deleting a route removes its host", func(t *testing.T) {
		kubectl(t, "delete", "--wait=false", "httproute/split")
		awaitPublished(t, service, headerHost)
	})
	t.Run("removing the annotation removes everything", func(t *testing.T) {
		kubectl(t, "annotate", "gateway/public", "kflare.dev/publish-through-")
		awaitPublished(t, "")
		await(t, "blue", traefikAddress+":8000", "Host: "+headerHost)
		// A finalizer that was left behind would block this.
		kubectl(t, "delete", "gateway/public", "--timeout", deadline.String())
	})
}

// createTrustedCertificate makes the HTTPS listener's Secret. Go reads the trusted certificates once, so call it first.
func createTrustedCertificate(t *testing.T) {
	secret := kubernetes.MustCreateSelfSignedCertSecret(t, "default", "wildcard", []string{"*.example.com"})
	require.NoError(t, cluster.Create(t.Context(), secret))
	file := filepath.Join(t.TempDir(), "trusted.pem")
	require.NoError(t, os.WriteFile(file, secret.Data["tls.crt"], 0o600))
	t.Setenv("SSL_CERT_FILE", file)
}

// awaitPublished waits until Cloudflare has rules and records for exactly these hosts.
func awaitPublished(t *testing.T, origin string, hosts ...string) {
	t.Helper()
	var expected []string
	for _, host := range hosts {
		expected = append(expected, "CNAME "+host, "TXT _ctic_managed."+host, host+"/ to "+origin)
	}
	eventually(t, func(t *assert.CollectT) {
		state, err := readSandbox()
		require.NoError(t, err)
		var found []string
		for _, records := range state.Records {
			for _, record := range records {
				found = append(found, record.Type+" "+record.Name)
			}
		}
		for _, text := range state.Configurations {
			var configuration struct {
				Config struct {
					Ingress []struct{ Hostname, Path, Service string }
				}
			}
			require.NoError(t, json.Unmarshal(text, &configuration))
			for _, rule := range configuration.Config.Ingress {
				if rule.Hostname != "" || rule.Service != "http_status:404" {
					found = append(found, rule.Hostname+rule.Path+" to "+rule.Service)
				}
			}
		}
		assert.ElementsMatch(t, expected, found)
	})
}
