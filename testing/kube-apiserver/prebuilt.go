//go:build prebuilt

// This variant runs the etcd, kube-apiserver and kube-controller-manager found on PATH. It imports the standard library
// only, so it builds in seconds where Kubernetes takes minutes.
package main

import (
	"context"
	"os/exec"
	"path/filepath"
)

func main() {
	serve()
}

// command runs the installed program of a component.
func command(role string, flags []string) (*exec.Cmd, error) {
	program, err := exec.LookPath(role)
	if err != nil {
		return nil, err
	}
	return exec.Command(program, flags...), nil
}

// startStore starts etcd without waiting for it: the API server retries until etcd answers.
func (c *cluster) startStore(cancel context.CancelCauseFunc) error {
	client, err := heldURL()
	if err != nil {
		return err
	}
	peer, err := heldURL()
	if err != nil {
		return err
	}
	c.files.etcd = client.String()
	return c.spawn(cancel, "etcd",
		"--data-dir="+filepath.Join(c.files.Directory, "etcd"),
		"--listen-client-urls="+client.String(),
		"--advertise-client-urls="+client.String(),
		"--listen-peer-urls="+peer.String(),
		"--initial-advertise-peer-urls="+peer.String(),
		"--initial-cluster=default="+peer.String(),
		// The data is deleted after the test, and a slow disk must not slow the API server.
		"--unsafe-no-fsync",
	)
}
