package gateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/net/websocket"
	core "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/gateway-api/conformance/utils/roundtripper"
)

// Between two looks at the cluster. A shorter time would take CPU from kflare and the API server.
const pollInterval = 300 * time.Millisecond

// Every Pod listens on the ports of the samples' and the conformance suite's backends.
var podPorts = []int32{80, 3000}

// node stands in for kube-proxy and the backends. Every Pod other than cloudflared is an echo server, whatever its image.
type node struct {
	client.Client
	pods int
	// The Service port behind each address and port. An address can pass from a deleted Service to a new one.
	services sync.Map
}

type servicePort struct {
	service    core.Service
	targetPort int32
}

func (n *node) run(ctx context.Context) {
	for range time.Tick(pollInterval) {
		if err := errors.Join(n.startPods(ctx), n.proxyServices(ctx)); err != nil {
			log.Printf("node: %v", err)
		}
	}
}

func (n *node) startPods(ctx context.Context) error {
	var pending core.PodList
	if err := n.List(ctx, &pending, client.MatchingFields{"status.phase": "Pending"}); err != nil {
		return err
	}
	for _, pod := range pending.Items {
		if runsCloudflared(&pod) {
			continue
		}
		// HTTPRouteServiceTypes needs a node name. Other Pods stay unbound, so that deleting them needs no kubelet.
		if pod.Labels["app"] == "infra-backend-v1" && pod.Spec.NodeName == "" {
			binding := &core.Binding{ObjectMeta: meta.ObjectMeta{Name: pod.Name}, Target: core.ObjectReference{Name: "node"}}
			return n.SubResource("binding").Create(ctx, &pod, binding)
		}
		pod.Status.Phase, pod.Status.PodIP = core.PodRunning, nthAddress(podNetwork, n.pods)
		n.pods++
		for _, port := range podPorts {
			go http.Serve(listen(pod.Status.PodIP, port), echo(pod.Namespace, pod.Name))
		}
		// Ready for long enough to satisfy any minReadySeconds.
		since := meta.NewTime(time.Now().Add(-time.Hour))
		pod.Status.Conditions = []core.PodCondition{{Type: core.PodReady, Status: core.ConditionTrue, LastTransitionTime: since}}
		if err := n.Status().Update(ctx, &pod); err != nil {
			return err
		}
	}
	return nil
}

// echoed counts the requests that have reached any Pod.
var echoed atomic.Int64

// A request with the query `hold` sends a channel here, and gets its response once that channel is closed.
var held = make(chan chan struct{})

// echo responds like the conformance suite's backend: with the request as it arrived, or with each WebSocket message.
func echo(namespace, pod string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		echoed.Add(1)
		if r.URL.Path == "/ws" {
			websocket.Handler(func(socket *websocket.Conn) { pour(socket, socket) }).ServeHTTP(w, r)
			return
		}
		if r.URL.Query().Has("hold") {
			release := make(chan struct{})
			held <- release
			<-release
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(roundtripper.CapturedRequest{
			Path: r.RequestURI, Host: r.Host, Method: r.Method, Protocol: r.Proto, Headers: r.Header, Namespace: namespace, Pod: pod,
		})
	}
}

func (n *node) proxyServices(ctx context.Context) error {
	var services core.ServiceList
	if err := n.List(ctx, &services); err != nil {
		return err
	}
	for _, service := range services.Items {
		if net.ParseIP(service.Spec.ClusterIP) == nil {
			continue
		}
		for _, port := range service.Spec.Ports {
			address := fmt.Sprint(service.Spec.ClusterIP, ":", port.Port)
			if _, isServed := n.services.Swap(address, servicePort{service, port.TargetPort.IntVal}); !isServed {
				go n.proxy(listen(service.Spec.ClusterIP, port.Port))
			}
		}
	}
	return nil
}

func (n *node) proxy(listener net.Listener) {
	for {
		caller, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		port, _ := n.services.Load(listener.Addr().String())
		pod, err := n.dial(port.(servicePort))
		if err != nil {
			log.Printf("node: %v", err)
			_ = caller.Close()
			continue
		}
		go pour(pod, caller)
		go pour(caller, pod)
	}
}

func (n *node) dial(port servicePort) (net.Conn, error) {
	address, err := n.endpoint(port.service)
	if err != nil {
		return nil, err
	}
	return net.Dial("tcp", net.JoinHostPort(address, fmt.Sprint(port.targetPort)))
}

// resolve returns the address of SERVICE.NAMESPACE. A headless Service has a Pod's, so only its target port works.
func (n *node) resolve(name string) (string, error) {
	var service core.Service
	name, namespace, _ := strings.Cut(name, ".")
	err := n.Get(context.Background(), client.ObjectKey{Namespace: namespace, Name: name}, &service)
	if service.Spec.ClusterIP == core.ClusterIPNone {
		return n.endpoint(service)
	}
	return service.Spec.ClusterIP, err
}

// endpoint returns the address of a Pod that the Service selects, or else one from its EndpointSlices.
func (n *node) endpoint(service core.Service) (string, error) {
	ctx, namespace := context.Background(), client.InNamespace(service.Namespace)
	var pods core.PodList
	var slices discovery.EndpointSliceList
	var err error
	if len(service.Spec.Selector) > 0 {
		err = n.List(ctx, &pods, namespace, client.MatchingLabels(service.Spec.Selector), client.MatchingFields{"status.phase": "Running"})
	} else {
		err = n.List(ctx, &slices, namespace, client.MatchingLabels{discovery.LabelServiceName: service.Name})
	}
	if len(pods.Items) > 0 {
		return pods.Items[0].Status.PodIP, nil
	}
	for _, slice := range slices.Items {
		if len(slice.Endpoints) > 0 {
			return slice.Endpoints[0].Addresses[0], nil
		}
	}
	return "", errors.Join(fmt.Errorf("no endpoint for Service %s", service.Name), err)
}
