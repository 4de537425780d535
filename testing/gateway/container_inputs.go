package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	core "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// As in Cloudflare's image.
const (
	programPath = "/usr/local/bin/cloudflared"
	trustedPath = "/etc/ssl/certs/ca-certificates.crt"
)

func (k *kubelet) environment(pod *core.Pod) ([]string, error) {
	var variables []string
	for _, variable := range pod.Spec.Containers[0].Env {
		if source := variable.ValueFrom; source != nil {
			if source.SecretKeyRef == nil {
				return nil, fmt.Errorf("the source of %s is not supported", variable.Name)
			}
			var secret core.Secret
			if err := k.Get(context.Background(), client.ObjectKey{Namespace: pod.Namespace, Name: source.SecretKeyRef.Name}, &secret); err != nil {
				return nil, err
			}
			variable.Value = string(secret.Data[source.SecretKeyRef.Key])
		}
		variables = append(variables, variable.Name+"="+variable.Value)
	}
	return variables, nil
}

// createRoot returns a new directory with the files of the image, the Pod's volumes and its resolv.conf.
func (k *kubelet) createRoot(pod *core.Pod, host host) (string, error) {
	files, err := k.mountedFiles(pod)
	if err != nil {
		return "", err
	}
	files[trustedPath] = string(certificatePEM)
	files["/etc/resolv.conf"] = resolvConf(pod, host)
	// Beside the programs, because a hard link cannot leave its file system.
	root, err := os.MkdirTemp(os.Getenv("PROGRAMS"), "root")
	if err != nil {
		return "", err
	}
	program := filepath.Join(root, programPath)
	err = errors.Join(os.Chmod(root, 0o755), os.MkdirAll(filepath.Dir(program), 0o755), os.Link(host.program(), program))
	for path, content := range files {
		path = filepath.Join(root, path)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o644))
	}
	return root, err
}

// mountedFiles returns the content of each file in the Pod's volumes, by its path.
func (k *kubelet) mountedFiles(pod *core.Pod) (map[string]string, error) {
	files := map[string]string{}
	for _, mount := range pod.Spec.Containers[0].VolumeMounts {
		index := slices.IndexFunc(pod.Spec.Volumes, func(volume core.Volume) bool { return volume.Name == mount.Name })
		if pod.Spec.Volumes[index].EmptyDir != nil {
			continue
		}
		source := pod.Spec.Volumes[index].ConfigMap
		if source == nil || len(source.Items) > 0 {
			return nil, fmt.Errorf("volume %s is not a whole ConfigMap", mount.Name)
		}
		var configMap core.ConfigMap
		if err := k.Get(context.Background(), client.ObjectKey{Namespace: pod.Namespace, Name: source.Name}, &configMap); err != nil {
			return nil, err
		}
		for key, content := range configMap.Data {
			files[filepath.Join(mount.MountPath, key)] = content
		}
	}
	return files, nil
}

// resolvConf returns what a kubelet writes for the DNS policy ClusterFirst.
func resolvConf(pod *core.Pod, host host) string {
	searches := append([]string{pod.Namespace + ".svc.cluster.local", "svc.cluster.local", "cluster.local"}, host.searches...)
	ndots := "5"
	if config := pod.Spec.DNSConfig; config != nil {
		searches = append(searches, config.Searches...)
		for _, option := range config.Options {
			if option.Name == "ndots" {
				ndots = *option.Value
			}
		}
	}
	return fmt.Sprintf("nameserver %s\nsearch %s\noptions ndots:%s\n", nameserver, strings.Join(searches, " "), ndots)
}
