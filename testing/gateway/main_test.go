package gateway

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/gateway-api/conformance/utils/roundtripper"
)

// The longest wait for any one state. Most arrive within seconds, so this only ends a hang.
const deadline = 2 * time.Minute

var (
	cluster client.Client
	pods    *kubelet
)

func TestMain(m *testing.M) {
	// Otherwise the tests would change the user's current cluster.
	if os.Getenv("CONTROL_URL") == "" {
		log.Fatal("run these tests with testing/gateway/run")
	}
	// The conformance suite adds to the global scheme, which is not safe while the node reads it.
	kinds := runtime.NewScheme()
	err := scheme.AddToScheme(kinds)
	if err == nil {
		cluster, err = client.New(config.GetConfigOrDie(), client.Options{Scheme: kinds})
	}
	if err != nil {
		log.Fatal(err)
	}
	node, edge := &node{Client: cluster}, &edge{addresses: map[string]string{}}
	pods = &kubelet{Client: cluster, edge: edge, resolver: clusterDNS(node)}
	servePublicDNS(edge)
	serveTeam()
	go node.run(context.Background())
	go pods.run(context.Background())
	m.Run()
	// cloudflared keeps its old rules after a rejection, so a test might not notice one.
	if rejections.Load() > 0 {
		log.Fatal("cloudflared rejected a configuration")
	}
}

func kubectl(t *testing.T, arguments ...string) string {
	t.Helper()
	output, err := exec.Command(os.Getenv("KUBECTL"), arguments...).CombinedOutput()
	require.NoError(t, err, "kubectl %v: %s", arguments, output)
	return string(output)
}

// runPod starts an echo server with the label app=NAME.
func runPod(t *testing.T, name string, flags ...string) {
	t.Helper()
	kubectl(t, append([]string{"run", name, "--image=example.com/echo", "--port=80", "--labels=app=" + name}, flags...)...)
}

// get returns the name of the Pod that responded, with the request that it saw. Otherwise it returns the status or error.
// Each header is written as "Name: value".
func get(url string, headers ...string) (outcome string, seen roundtripper.CapturedRequest) {
	request, err := http.NewRequest(http.MethodGet, "http://"+url, nil)
	if err != nil {
		return err.Error(), seen
	}
	for _, header := range headers {
		name, value, _ := strings.Cut(header, ": ")
		request.Header.Set(name, value)
	}
	// A reused connection would hide a missing DNS record.
	request.Host, request.Close = request.Header.Get("Host"), true
	response, err := (&http.Client{Timeout: deadline}).Do(request)
	if err != nil {
		return err.Error(), seen
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK || json.NewDecoder(response.Body).Decode(&seen) != nil {
		return fmt.Sprint(response.StatusCode), seen
	}
	return seen.Pod, seen
}

func eventually(t *testing.T, check func(*assert.CollectT)) {
	t.Helper()
	require.EventuallyWithT(t, check, deadline, pollInterval)
}

// await repeats a request until it has that outcome.
func await(t *testing.T, expected, url string, headers ...string) {
	t.Helper()
	eventually(t, func(t *assert.CollectT) {
		outcome, _ := get(url, headers...)
		assert.Equal(t, expected, outcome, url)
	})
}

// refuses checks that a request gets that status, and reaches no Pod.
func refuses(t *testing.T, status, url string, headers ...string) {
	t.Helper()
	before := echoed.Load()
	outcome, _ := get(url, headers...)
	assert.Equal(t, status, outcome, url)
	assert.Equal(t, before, echoed.Load(), "%s reached a Pod", url)
}

// logIn returns the header of a visitor who has logged in to that AccessApplication.
func logIn(t *testing.T, application string) string {
	t.Helper()
	return accessHeader(kubectl(t, "get", "accessapplication", application, "-o", "jsonpath={.status.cloudflareMetadata.aud}"))
}
