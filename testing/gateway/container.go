package gateway

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	core "k8s.io/api/core/v1"
)

// The programs that the script `build-cloudflared` makes.
const (
	releasedBuild    = "cloudflared"
	normalizingBuild = "cloudflared-normalizing"
)

// cloudflared needs an address for each of its four connections, and a free one to try after a failure.
const edgeAddresses = 8

// host describes what the Pod's spec leaves to the image and the node.
type host struct {
	// By default releasedBuild.
	build string
	// The node's own search domains.
	searches []string
	dropsUDP bool
}

// container is a running cloudflared process.
type container struct {
	*connector
	spec    core.PodSpec
	process *exec.Cmd
	// Sends requests inside the container's network namespace.
	client *http.Client
	// Closed when the process has ended.
	exited <-chan struct{}
}

// start runs the Pod's command with its environment, user and files. It adds only the edge's certificate and addresses.
func (k *kubelet) start(pod *core.Pod, host host) (*container, error) {
	environment, err := k.environment(pod)
	if err != nil {
		return nil, err
	}
	root, err := k.createRoot(pod, host)
	if err != nil {
		return nil, err
	}
	output, err := os.Create(filepath.Join(os.Getenv("POD_LOGS"), pod.Name+".log"))
	if err != nil {
		return nil, err
	}
	defer output.Close()
	user := uint32(*pod.Spec.SecurityContext.RunAsUser)
	process := &exec.Cmd{
		Path: programPath, Args: arguments(pod.Spec.Containers[0]), Env: environment, Dir: "/", Stdout: output, Stderr: output,
		SysProcAttr: &syscall.SysProcAttr{Chroot: root, Credential: &syscall.Credential{Uid: user, Gid: user}, Pdeathsig: syscall.SIGKILL},
	}

	ctx, end := context.WithCancel(context.Background())
	network, connector := newNamespace(ctx), &connector{edge: k.edge, name: pod.Name}
	if err = network.connect(connector, k.resolver, host.dropsUDP); err == nil {
		err = network.inside(process.Start)
	}
	if err != nil {
		end()
		return nil, err
	}
	go connector.synchronize(ctx)
	go func() {
		_ = process.Wait()
		end()
	}()
	client := &http.Client{Transport: &http.Transport{DialContext: network.dial}, Timeout: 5 * time.Second}
	return &container{connector, pod.Spec, process, client, ctx.Done()}, nil
}

func arguments(spec core.Container) []string {
	added := []string{"--cacert", trustedPath}
	for n := range edgeAddresses {
		added = append(added, "--edge", fmt.Sprintf("127.0.0.%d:%d", n+1, edgePort))
	}
	command := slices.Concat(spec.Command, spec.Args)
	return slices.Insert(command, slices.Index(command, "tunnel")+1, added...)
}

func (h host) program() string {
	return filepath.Join(os.Getenv("PROGRAMS"), cmp.Or(h.build, releasedBuild))
}

func (c *container) passes(probe *core.Probe) bool {
	response, err := c.client.Get(fmt.Sprintf("http://127.0.0.1:%d%s", probe.HTTPGet.Port.IntValue(), probe.HTTPGet.Path))
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode == http.StatusOK
}

func (c *container) isReady() bool { return c.passes(c.spec.Containers[0].ReadinessProbe) }

// awaitStartup runs the startup probe on the kubelet's schedule, and fails when the kubelet would kill the container.
func (c *container) awaitStartup() error {
	probe, began := c.spec.Containers[0].StartupProbe, time.Now()
	time.Sleep(time.Duration(probe.InitialDelaySeconds) * time.Second)
	for range probe.FailureThreshold {
		time.Sleep(time.Duration(probe.PeriodSeconds) * time.Second)
		if c.passes(probe) {
			log.Printf("%s passed its startup probe after %.0f s", c.name, time.Since(began).Seconds())
			return nil
		}
	}
	return fmt.Errorf("the startup probe of %s gave up after %.0f s", c.name, time.Since(began).Seconds())
}

// stop sends SIGTERM, and SIGKILL after the Pod's grace period.
func (c *container) stop() {
	_ = c.process.Process.Signal(syscall.SIGTERM)
	select {
	case <-c.exited:
	case <-time.After(time.Duration(*c.spec.TerminationGracePeriodSeconds) * time.Second):
		_ = c.process.Process.Kill()
		<-c.exited
	}
}
