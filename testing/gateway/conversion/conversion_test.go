// Package conversion compares `kflare export --from-cloudflared` with cloudflared's own packages. KFLARE names the binary.
package conversion

import (
	"bytes"
	"encoding/json"
	"net/url"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/cloudflare/cloudflared/config"
	"github.com/cloudflare/cloudflared/ingress"
	"gopkg.in/yaml.v3"
)

const casesFile = "../../../crates/kinds/testdata/cloudflared/ingress.json"

// A TunnelConfiguration has no negative numbers, so the conversion must refuse these.
var refused = []string{
	`valid: originRequest {"connectTimeout": -1}`,
	`valid: originRequest {"keepAliveConnections": -1}`,
}

// Files that use what only YAML has, and settings of the whole tunnel.
var files = map[string]string{
	"settings of the tunnel and of a rule": `
originRequest:
  connectTimeout: 1m30s
  noTLSVerify: yes
  originServerName: external.example.com
  http2Origin: on
ingress:
  - {hostname: a.example.com, service: "https://a", originRequest: {noTLSVerify: no, originServerName: ""}}
  - {hostname: "*.example.com", service: "https://b"}
  - service: https://c
`,
	"anchors and merge keys": `
common: &common {httpHostHeader: 1.10, tlsTimeout: 5s}
ingress:
  - {hostname: a.example.com, service: &web "https://a", originRequest: *common}
  - {hostname: b.example.com, service: *web, originRequest: {<<: *common, tlsTimeout: 7s}}
  - service: http_status:404
`,
	"keys that cloudflared ignores": `
no-tls-verify: true
originRequest: {access: {required: true, teamName: team, audTag: [a]}}
ingress:
  - {hostname: a.example.com, service: "https://a", noTLSVerify: true, originRequest: {noTlsVerify: true}}
  - {hostname: "*.Example.com", service: "https://never"}
  - {hostname: b.example.com., service: "https://never"}
  - service: http_status:404
`,
}

type testCase struct {
	Name   string
	Config json.RawMessage
	Hits   [][]any
}

func TestConversion(t *testing.T) {
	var cases []testCase
	text, err := os.ReadFile(casesFile)
	must(t, err)
	must(t, json.Unmarshal(text, &cases))
	cases = slices.DeleteFunc(cases, func(c testCase) bool { return c.Hits == nil })
	if len(cases) < 100 {
		t.Fatalf("only %d configurations are accepted", len(cases))
	}
	for _, c := range cases {
		t.Run(c.Name, func(t *testing.T) {
			var parsed config.Configuration
			must(t, json.Unmarshal(c.Config, &parsed))
			file, err := yaml.Marshal(&parsed)
			must(t, err)
			if slices.Contains(refused, c.Name) {
				if _, err := convert(file); err == nil {
					t.Fatal("the conversion should have failed")
				}
				return
			}
			var urls []string
			for _, hit := range c.Hits {
				urls = append(urls, hit[0].(string))
			}
			compare(t, file, urls)
		})
	}
	for name, file := range files {
		t.Run(name, func(t *testing.T) {
			compare(t, []byte(file), []string{"https://a.example.com/", "https://b.example.com/", "https://example.org/"})
		})
	}
}

// compare checks that each URL reaches the same origin with the same settings, by the file and by its conversion.
func compare(t *testing.T, file []byte, urls []string) {
	var parsed config.Configuration
	must(t, yaml.Unmarshal(file, &parsed))
	before, err := ingress.ParseIngress(&parsed)
	must(t, err)
	manifests, err := convert(file)
	if exit, ok := err.(*exec.ExitError); ok && bytes.Contains(exit.Stderr, []byte("would serve no host")) {
		for _, address := range urls {
			request, err := url.Parse(address)
			must(t, err)
			rule, _ := before.FindMatchingRule(request.Host, request.Path)
			if !strings.HasPrefix(rule.Service.String(), "http_status:") {
				t.Errorf("the file was refused, although %s reaches %s", address, rule.Service)
			}
		}
		return
	}
	must(t, err)
	after := remoteRules(t, manifests)
	for _, address := range urls {
		request, err := url.Parse(address)
		must(t, err)
		old, _ := before.FindMatchingRule(request.Host, request.Path)
		converted, _ := after.FindMatchingRule(request.Host, request.Path)
		if !reflect.DeepEqual(effect(old), effect(converted)) {
			t.Errorf("%s: %+v became %+v", address, effect(old), effect(converted))
		}
	}
}

// effect returns what a rule does with a request.
func effect(rule *ingress.Rule) []any {
	service, settings := rule.Service.String(), rule.Config
	if strings.HasPrefix(service, "http_status:") {
		settings = ingress.OriginRequestConfig{}
	}
	// Only a rule's own Access settings have an effect, which is its handler.
	if len(rule.Handlers) == 0 {
		settings.Access = config.AccessConfig{}
	}
	return []any{service, settings, len(rule.Handlers)}
}

func convert(file []byte) ([]byte, error) {
	command := exec.Command(os.Getenv("KFLARE"), "export", "--from-cloudflared", "-")
	command.Stdin = bytes.NewReader(file)
	return command.Output()
}

// remoteRules parses the rules of the TunnelConfiguration as cloudflared does when Cloudflare sends them.
func remoteRules(t *testing.T, manifests []byte) ingress.Ingress {
	var manifest struct {
		Spec struct {
			Ingress        []map[string]any
			DefaultService string `yaml:"defaultService"`
		}
	}
	// The Tunnel comes first.
	decoder := yaml.NewDecoder(bytes.NewReader(manifests))
	must(t, decoder.Decode(&manifest))
	must(t, decoder.Decode(&manifest))
	rules := manifest.Spec.Ingress
	if manifest.Spec.DefaultService != "" {
		rules = append(rules, map[string]any{"service": manifest.Spec.DefaultService})
	}
	text, err := json.Marshal(map[string]any{"ingress": rules})
	must(t, err)
	var remote ingress.RemoteConfig
	must(t, json.Unmarshal(text, &remote))
	return remote.Ingress
}

func must(t *testing.T, err error) {
	t.Helper()
	if exit, ok := err.(*exec.ExitError); ok {
		t.Fatalf("%v: %s", err, exit.Stderr)
	}
	if err != nil {
		t.Fatal(err)
	}
}
