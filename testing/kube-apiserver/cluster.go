package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

// How long a component may take to be ready. It takes seconds on an idle machine; a busy one is no failure.
const readyMax = 3 * time.Minute

// Between two looks whether a component is ready.
const look = 100 * time.Millisecond

// How long the children may take to end by themselves.
const endMax = 10 * time.Second

// The controllers that tests rely on. All others would only cost time.
const controllers = "namespace-controller,garbage-collector-controller,serviceaccount-controller," +
	"serviceaccount-token-controller,deployment-controller,replicaset-controller,clusterrole-aggregation-controller," +
	"disruption-controller"

// The components that run as child processes.
const (
	roleAPIServer         = "kube-apiserver"
	roleControllerManager = "kube-controller-manager"
)

// cluster is a running control plane.
type cluster struct {
	files      files
	closeStore func()
	children   []*exec.Cmd
}

// serve runs a control plane as the command line says.
func serve() {
	directory := flag.String("dir", "", "an empty folder for the data, the keys and the logs")
	flag.Parse()
	if err := run(*directory); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// run starts everything, says so, and waits for the end.
func run(directory string) error {
	if directory == "" {
		return fmt.Errorf("-dir names no folder")
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		// Whoever started this holds the other end: when it is gone, so are we.
		_, _ = io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	cluster, err := start(ctx, directory, cancel)
	if err != nil {
		return err
	}
	defer cluster.stop()
	ready := json.NewEncoder(os.Stdout)
	if err := ready.Encode(cluster.files); err != nil {
		return err
	}
	<-ctx.Done()
	if cause := context.Cause(ctx); cause != context.Canceled {
		return cause
	}
	return nil
}

// start brings up the store, the API server and the controllers, in this order, each when the one before is ready.
// When a child ends by itself, cancel hears why.
func start(ctx context.Context, directory string, cancel context.CancelCauseFunc) (*cluster, error) {
	files, err := write(directory)
	if err != nil {
		return nil, err
	}
	cluster := &cluster{files: files}
	if err := cluster.startStore(cancel); err != nil {
		cluster.stop()
		return nil, fmt.Errorf("etcd: %w", err)
	}
	if err := cluster.spawn(cancel, roleAPIServer, cluster.apiServerFlags()...); err != nil {
		cluster.stop()
		return nil, err
	}
	if err := cluster.awaitReady(ctx); err != nil {
		cluster.stop()
		return nil, err
	}
	if err := cluster.spawn(cancel, roleControllerManager, cluster.controllerFlags()...); err != nil {
		cluster.stop()
		return nil, err
	}
	return cluster, nil
}

func (c *cluster) apiServerFlags() []string {
	f := c.files
	return []string{
		"--etcd-servers=" + f.etcd,
		"--bind-address=127.0.0.1",
		// Unused, but it must not be loopback, and a network namespace without a default route offers no other.
		"--advertise-address=192.0.2.1",
		"--secure-port=" + f.port,
		"--cert-dir=" + f.certificates,
		// The address of a test's server is loopback, which no Endpoints may hold.
		"--endpoint-reconciler-type=none",
		"--service-cluster-ip-range=10.0.0.0/24",
		"--token-auth-file=" + f.tokens,
		"--authorization-mode=RBAC",
		// As in most clusters, so that only admission policies refuse a privileged Pod.
		"--allow-privileged=true",
		"--service-account-issuer=https://kubernetes.default.svc",
		"--service-account-key-file=" + f.serviceAccountKey,
		"--service-account-signing-key-file=" + f.serviceAccountKey,
		"--audit-policy-file=" + f.auditPolicy,
		"--audit-log-path=" + f.Audit,
		// In megabytes. By default the log is rotated at 100, and its readers would miss the rest.
		"--audit-log-maxsize=100000",
	}
}

func (c *cluster) controllerFlags() []string {
	f := c.files
	return []string{
		"--kubeconfig=" + f.Kubeconfig,
		"--controllers=" + controllers,
		"--leader-elect=false",
		// At the 20 of a real cluster, tests that run beside each other would queue for the garbage collector.
		"--kube-api-qps=500",
		"--kube-api-burst=500",
		"--bind-address=127.0.0.1",
		"--secure-port=0",
		"--service-account-private-key-file=" + f.serviceAccountKey,
		"--root-ca-file=" + f.authority,
	}
}

// spawn starts a component. The child dies with us.
func (c *cluster) spawn(cancel context.CancelCauseFunc, role string, flags ...string) error {
	child, err := command(role, flags)
	if err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(c.files.Directory, role+".log"))
	if err != nil {
		return err
	}
	child.Stdout, child.Stderr = log, log
	child.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := child.Start(); err != nil {
		return fmt.Errorf("start %s: %w", role, err)
	}
	c.children = append(c.children, child)
	go func() {
		err := child.Wait()
		_ = log.Close()
		cancel(fmt.Errorf("%s ended: %w; see %s", role, orDone(err), log.Name()))
	}()
	return nil
}

func orDone(err error) error {
	if err == nil {
		return fmt.Errorf("without an error")
	}
	return err
}

// awaitReady polls /readyz until it says yes.
func (c *cluster) awaitReady(ctx context.Context) error {
	deadline := time.Now().Add(readyMax)
	for time.Now().Before(deadline) {
		if c.isReady() {
			return nil
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(look):
		}
	}
	return fmt.Errorf("the API server is not ready within %s; see %s", readyMax, c.files.Directory)
}

func (c *cluster) isReady() bool {
	pem, err := os.ReadFile(c.files.authority)
	if err != nil {
		return false
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(pem)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool}}
	defer transport.CloseIdleConnections()
	client := &http.Client{Transport: transport, Timeout: 5 * time.Second}
	request, err := http.NewRequest(http.MethodGet, c.files.Server+"/readyz", nil)
	if err != nil {
		return false
	}
	request.Header.Set("Authorization", "Bearer "+c.files.Token)
	answer, err := client.Do(request)
	if err != nil {
		return false
	}
	_ = answer.Body.Close()
	return answer.StatusCode == http.StatusOK
}

// stop ends the children in the reverse order of their start, then the store.
func (c *cluster) stop() {
	for i := len(c.children) - 1; i >= 0; i-- {
		child := c.children[i]
		_ = child.Process.Signal(syscall.SIGTERM)
		time.AfterFunc(endMax, func() { _ = child.Process.Kill() })
	}
	if c.closeStore != nil {
		c.closeStore()
	}
}

// heldURL takes a loopback port for one of our servers. The port stays bound until this process ends, so that nobody who asks
// for any free port gets it meanwhile; a server that asks for just this one does, since both allow reuse and only it listens.
func heldURL() (url.URL, error) {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return url.URL{}, err
	}
	syscall.CloseOnExec(socket)
	if err := syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1); err != nil {
		return url.URL{}, err
	}
	loopback := [4]byte{127, 0, 0, 1}
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: loopback}); err != nil {
		return url.URL{}, err
	}
	bound, err := syscall.Getsockname(socket)
	if err != nil {
		return url.URL{}, err
	}
	address, isIPv4 := bound.(*syscall.SockaddrInet4)
	if !isIPv4 {
		return url.URL{}, fmt.Errorf("a loopback port has an address of type %T", bound)
	}
	return url.URL{Scheme: "http", Host: fmt.Sprintf("127.0.0.1:%d", address.Port)}, nil
}
