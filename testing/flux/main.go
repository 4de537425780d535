// Command flux reconciles the manifests on its standard input once, as Flux does for a Kustomization with `prune` and `wait`.
// It uses Flux's libraries, with the options and in the order of kustomize-controller 1.9.4.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"slices"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/cli-utils/pkg/object"
	"github.com/fluxcd/pkg/envsubst"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	runtimelog "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"
)

const (
	controller = "kustomize-controller"
	group      = "kustomize.toolkit.fluxcd.io"
	name       = "apps"
	namespace  = "flux-system"
)

var (
	kubeconfig = flag.String("kubeconfig", "", "the cluster's kubeconfig file")
	inventory  = flag.String("inventory", "", "the file that holds the objects of the previous run")
	force      = flag.Bool("force", false, "spec.force: delete and create an object whose dry run is invalid")
	strict     = flag.Bool("substitute", false, "spec.postBuild in strict mode, with no variable set")
	timeout    = flag.Duration("timeout", 5*time.Minute, "spec.timeout")
)

func main() {
	flag.Parse()
	log.SetFlags(0)
	runtimelog.SetLogger(logr.Discard())
	if *kubeconfig == "" || *inventory == "" {
		log.Fatal("-kubeconfig and -inventory are required")
	}
	// With force, the apply waits for each deletion and has no limit of its own.
	ctx, cancel := context.WithTimeout(context.Background(), *timeout+time.Minute)
	defer cancel()
	if err := reconcile(ctx); err != nil {
		log.Fatal(err)
	}
}

func reconcile(ctx context.Context) error {
	objects, err := utils.ReadObjects(os.Stdin)
	if err != nil {
		return err
	}
	if *strict {
		for _, each := range objects {
			if err := substitute(each); err != nil {
				return fmt.Errorf("post build failed for %s: %w", utils.FmtUnstructured(each), err)
			}
		}
	}
	manager, err := newManager()
	if err != nil {
		return err
	}
	manager.SetOwnerLabels(objects, name, namespace)
	if err := normalize.UnstructuredList(objects); err != nil {
		return err
	}
	applied, err := manager.ApplyAllStaged(ctx, objects, applyOptions())
	if err != nil {
		return err
	}
	fmt.Println(applied)
	if err := prune(ctx, manager, objects); err != nil {
		return err
	}
	// Flux polls every five seconds, which would miss a brief Stalled condition in most runs.
	options := ssa.WaitOptions{Interval: 500 * time.Millisecond, Timeout: *timeout, FailFast: true}
	return manager.WaitForSetWithContext(ctx, applied.ToObjMetadataSet(), options)
}

func substitute(each *unstructured.Unstructured) error {
	if utils.AnyInMetadata(each, map[string]string{group + "/substitute": "disabled"}) {
		return nil
	}
	before, err := yaml.Marshal(each)
	if err != nil {
		return err
	}
	after, err := envsubst.Eval(string(before), func(string) (string, bool) { return "", false })
	if err != nil {
		return err
	}
	return yaml.Unmarshal([]byte(after), each)
}

func newManager() (*ssa.ResourceManager, error) {
	config, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	if err != nil {
		return nil, err
	}
	config.QPS = -1
	cluster, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	poller := polling.NewStatusPoller(cluster, cluster.RESTMapper(), polling.Options{})
	manager := ssa.NewResourceManager(cluster, poller, ssa.Owner{Field: controller, Group: group})
	manager.SetConcurrency(4)
	return manager, nil
}

func applyOptions() ssa.ApplyOptions {
	options := ssa.DefaultApplyOptions()
	options.Force = *force
	options.ExclusionSelector = map[string]string{group + "/reconcile": "disabled", group + "/ssa": "Ignore"}
	options.IfNotPresentSelector = map[string]string{group + "/ssa": "IfNotPresent"}
	options.ForceSelector = map[string]string{group + "/force": "enabled"}
	options.Cleanup = ssa.ApplyCleanupOptions{
		Annotations: []string{"kubectl.kubernetes.io/last-applied-configuration"},
		// The names are prefixes, so Flux also removes the fields of kubectl-annotate and kubectl-patch.
		FieldManagers: []ssa.FieldManager{
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: controller, OperationType: metav1.ManagedFieldsOperationUpdate},
		},
		Exclusions: map[string]string{group + "/ssa": "Merge"},
	}
	return options
}

// prune deletes the objects that only the previous run had, and records the current ones.
func prune(ctx context.Context, manager *ssa.ResourceManager, objects []*unstructured.Unstructured) error {
	text, err := os.ReadFile(*inventory)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	previous, err := utils.ReadObjects(bytes.NewReader(text))
	if err != nil {
		return err
	}
	current := object.UnstructuredSetToObjMetadataSet(objects)
	stale := slices.DeleteFunc(previous, func(each *unstructured.Unstructured) bool {
		return current.Contains(object.UnstructuredToObjMetadata(each))
	})
	deleted, err := manager.DeleteAll(ctx, stale, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        manager.GetOwnerLabels(name, namespace),
		Exclusions:        map[string]string{group + "/prune": "disabled", group + "/reconcile": "disabled", group + "/ssa": "Ignore"},
	})
	if err != nil {
		return err
	}
	fmt.Println(deleted)
	recorded, err := utils.ObjectsToYAML(objects)
	if err != nil {
		return err
	}
	return os.WriteFile(*inventory, []byte(recorded), 0o600)
}
