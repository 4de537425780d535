package gateway

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/cloudflare/cloudflared/connection"
	"github.com/cloudflare/cloudflared/ingress"
	"github.com/cloudflare/cloudflared/orchestration"
	"github.com/rs/zerolog"
	"golang.org/x/net/http2"
)

const tunnelDomain = ".cfargotunnel.com"

// normalizes selects a cloudflared that cleans paths before matching them, as with --disable-path-normalization=false.
var normalizes atomic.Bool

// edge stands in for Cloudflare's network. Each tunnel gets an address, whose port 80 leads to its own cloudflared.
// Requests pass unchanged: the edge neither normalizes paths nor applies a zone's rules.
type edge struct {
	lock      sync.Mutex
	addresses map[string]string
}

// resolve returns the address for a tunnel's own name, or for a host with a proxied CNAME to a tunnel.
func (e *edge) resolve(name string) (string, error) {
	state, err := readSandbox()
	if err != nil {
		return "", err
	}
	id, isTunnel := strings.CutSuffix(state.target(name), tunnelDomain)
	if !isTunnel {
		return "", fmt.Errorf("%s does not point to a tunnel", name)
	}
	e.lock.Lock()
	defer e.lock.Unlock()
	if e.addresses[id] == "" {
		plain, first := startCloudflared(false)
		normalizing, second := startCloudflared(true)
		if err := errors.Join(first, second); err != nil {
			return "", err
		}
		e.addresses[id] = nthAddress(tunnelNetwork, len(e.addresses))
		go http.Serve(listen(e.addresses[id], 80), tunnel{id, plain, normalizing})
	}
	return e.addresses[id], nil
}

// startCloudflared runs cloudflared without rules, and returns the edge's end of its HTTP/2 connection.
func startCloudflared(normalizes bool) (http.RoundTripper, error) {
	ctx := context.Background()
	logger := zerolog.New(os.Stderr).Level(zerolog.InfoLevel)
	dialer := ingress.NewOriginDialer(ingress.OriginConfig{DefaultDialer: ingress.NewDialer(ingress.WarpRoutingConfig{})}, &logger)
	config := &orchestration.Config{Ingress: &ingress.Ingress{}, OriginDialerService: dialer, DisablePathNormalization: !normalizes}
	orchestrator, err := orchestration.NewOrchestrator(ctx, config, nil, nil, &logger)
	if err != nil {
		return nil, err
	}
	ours, theirs := net.Pipe()
	// It needs no control stream, which would only register the connection.
	go connection.NewHTTP2Connection(theirs, orchestrator, nil, connection.NewObserver(&logger), 0, nil, &logger).Serve(ctx)
	return new(http2.Transport).NewClientConn(ours)
}

type tunnel struct {
	id          string
	cloudflared http.RoundTripper
	normalizing http.RoundTripper
}

func (t tunnel) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if normalizes.Load() {
		t.cloudflared = t.normalizing
	}
	err := t.configure()
	if err == nil {
		err = t.forward(w, r)
	}
	if err != nil {
		log.Printf("tunnel %s: %v", t.id, err)
		// Cloudflare's status for a tunnel that is down. No test can mistake it for a rule's response.
		http.Error(w, err.Error(), 530)
	}
}

// configure pushes the sandbox's current configuration. cloudflared ignores a version that it already has.
func (t tunnel) configure() error {
	state, err := readSandbox()
	if err != nil {
		return err
	}
	configuration, exists := state.Configurations[t.id]
	if !exists {
		return fmt.Errorf("no configuration")
	}
	request, err := http.NewRequest(http.MethodPut, "https://cloudflared/", bytes.NewReader(configuration))
	if err != nil {
		return err
	}
	request.Header.Set(connection.InternalUpgradeHeader, connection.ConfigurationUpdate)
	response, err := t.cloudflared.RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var result struct{ Err any }
	if err := json.NewDecoder(response.Body).Decode(&result); err != nil || result.Err != nil {
		return fmt.Errorf("cloudflared rejected %s", configuration)
	}
	return nil
}

func (t tunnel) forward(w http.ResponseWriter, r *http.Request) error {
	request := r.Clone(r.Context())
	request.URL.Scheme, request.URL.Host, request.RequestURI, request.Close = "https", r.Host, "", false
	request.Header.Del("Connection")
	request.Header.Del("Upgrade")
	frames, toOrigin := io.Pipe()
	defer toOrigin.Close()
	if strings.EqualFold(r.Header.Get("Upgrade"), "websocket") {
		request.Header.Set(connection.InternalUpgradeHeader, connection.WebsocketUpgrade)
		request.Body, request.ContentLength = frames, -1
	}
	response, err := t.cloudflared.RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	headers, err := connection.DeserializeHeaders(response.Header.Get(connection.ResponseUserHeaders))
	if err != nil {
		return err
	}
	for _, header := range headers {
		w.Header().Add(header.Name, header.Value)
	}
	if w.Header().Get("Sec-WebSocket-Accept") == "" {
		w.WriteHeader(response.StatusCode)
		_, err = io.Copy(w, response.Body)
		return err
	}
	// HTTP/2 has no status 101, so cloudflared reported the origin's as 200.
	w.WriteHeader(http.StatusSwitchingProtocols)
	visitor, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return err
	}
	go pour(toOrigin, visitor)
	pour(visitor, response.Body)
	return nil
}
