package gateway

import (
	"context"
	"errors"
	"log"
	"slices"
	"sync"
	"time"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// kubelet runs the real cloudflared for each of its Pods. It never restarts one, so that a crash fails the test.
type kubelet struct {
	client.Client
	edge     *edge
	resolver resolver
	// The container of each Pod, by the Pod's UID.
	containers sync.Map
}

func runsCloudflared(pod *core.Pod) bool {
	return slices.Contains(pod.Spec.Containers[0].Command, "cloudflared")
}

func (k *kubelet) run(ctx context.Context) {
	for range time.Tick(pollInterval) {
		if err := k.syncPods(ctx); err != nil {
			log.Printf("kubelet: %v", err)
		}
	}
}

func (k *kubelet) syncPods(ctx context.Context) error {
	var pods core.PodList
	err := k.List(ctx, &pods)
	if err != nil {
		return err
	}
	exists := map[types.UID]bool{}
	for _, pod := range pods.Items {
		if runsCloudflared(&pod) {
			exists[pod.UID] = true
			err = errors.Join(err, k.syncPod(ctx, &pod))
		}
	}
	// These Pods are not bound to a node, so the API server removes them without a grace period.
	for uid, running := range k.containers.Range {
		if !exists[uid.(types.UID)] {
			k.containers.Delete(uid)
			go running.(*container).stop()
		}
	}
	return err
}

func (k *kubelet) containerOf(pod *core.Pod) *container {
	value, _ := k.containers.Load(pod.UID)
	running, _ := value.(*container)
	return running
}

// syncPod starts the Pod's container, and reports the result of its readiness probe.
func (k *kubelet) syncPod(ctx context.Context, pod *core.Pod) (err error) {
	running := k.containerOf(pod)
	if running == nil {
		if running, err = k.start(pod, host{}); err != nil {
			return err
		}
		k.containers.Store(pod.UID, running)
	}
	status := core.ConditionFalse
	if running.isReady() {
		status = core.ConditionTrue
	}
	if len(pod.Status.Conditions) > 0 && pod.Status.Conditions[0].Status == status {
		return nil
	}
	pod.Status.Phase = core.PodRunning
	// Long enough ago to satisfy any minReadySeconds.
	since := meta.NewTime(time.Now().Add(-time.Hour))
	pod.Status.Conditions = []core.PodCondition{{Type: core.PodReady, Status: status, LastTransitionTime: since}}
	return k.Status().Update(ctx, pod)
}
