package gateway

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const normalizationVariable = "TUNNEL_DISABLE_PATH_NORMALIZATION"

var extraReplicas atomic.Int64

// podOf returns a further Pod for a Deployment. It exists only in the test, which may change it.
func podOf(t *testing.T, namespace, name string) *core.Pod {
	t.Helper()
	var deployment apps.Deployment
	require.NoError(t, cluster.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, &deployment))
	name = fmt.Sprint(name, "-extra-", extraReplicas.Add(1))
	return &core.Pod{ObjectMeta: meta.ObjectMeta{Namespace: namespace, Name: name}, Spec: deployment.Spec.Template.Spec}
}

func isNormalizationVariable(variable core.EnvVar) bool {
	return variable.Name == normalizationVariable
}

func withoutNormalizationVariable(pod *core.Pod) *core.Pod {
	pod.Spec.Containers[0].Env = slices.DeleteFunc(pod.Spec.Containers[0].Env, isNormalizationVariable)
	return pod
}

// startReplica runs the Pod until the test ends.
func startReplica(t *testing.T, pod *core.Pod, host host) *container {
	t.Helper()
	replica, err := pods.start(pod, host)
	require.NoError(t, err)
	t.Logf("started %s", pod.Name)
	t.Cleanup(replica.stop)
	return replica
}

// via returns the header that sends a request through this cloudflared.
func (c *container) via() string { return viaHeader + ": " + c.name }

func (c *container) hasExited() bool {
	select {
	case <-c.exited:
		return true
	default:
		return false
	}
}

// assertConnected checks that cloudflared has all four connections, and that they use this protocol.
func assertConnected(t assert.TestingT, replica *container, protocol string) {
	var protocols []string
	_, connections := replica.snapshot()
	for _, connection := range connections {
		protocols = append(protocols, connection.protocol())
	}
	assert.Equal(t, slices.Repeat([]string{protocol}, 4), protocols, replica.name)
}
