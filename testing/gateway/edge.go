package gateway

import (
	"cmp"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
)

const (
	tunnelDomain = ".cfargotunnel.com"
	// A request with this header goes through the cloudflared that it names, or fails.
	viaHeader = "Via-Connector"
	// Cloudflare's status for a tunnel that is down. No test can mistake it for a rule's response.
	statusTunnelDown = 530
)

// edge stands in for Cloudflare's network. Each tunnel gets an address, whose port 80 leads to the tunnel's cloudflared.
// Requests pass unchanged: the edge neither normalizes paths nor applies a zone's rules, and it never retries.
type edge struct {
	// Also guards the fields of each connector.
	lock sync.Mutex
	// By tunnel ID.
	addresses map[string]string
	// In the order in which they got their first configuration.
	serving []*connector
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
		e.addresses[id] = nthAddress(tunnelNetwork, len(e.addresses))
		go http.Serve(listen(e.addresses[id], 80), e.handler(id))
	}
	return e.addresses[id], nil
}

func (e *edge) handler(tunnel string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		connection, err := e.acquire(tunnel, r.Header.Get(viaHeader))
		if err == nil {
			defer connection.requests.Done()
			err = forward(connection, w, r)
		}
		if err != nil {
			log.Printf("edge: %s%s: %v", r.Host, r.RequestURI, err)
			http.Error(w, err.Error(), statusTunnelDown)
		}
	}
}

// acquire picks a connection and counts a request on it. It prefers the oldest connector, because replicas get a new
// configuration at slightly different times, and a test that has seen the new rules must not see the old ones again.
func (e *edge) acquire(tunnel, via string) (*tunnelConnection, error) {
	e.lock.Lock()
	defer e.lock.Unlock()
	for _, connector := range e.serving {
		if connector.tunnel == tunnel && len(connector.connections) > 0 && (via == "" || via == connector.name) {
			connection := connector.connections[0]
			connection.requests.Add(1)
			return connection, nil
		}
	}
	return nil, fmt.Errorf("%s is not connected to tunnel %s", cmp.Or(via, "cloudflared"), tunnel)
}

// admit lets a connector have requests.
func (e *edge) admit(connector *connector) {
	e.lock.Lock()
	defer e.lock.Unlock()
	if !slices.Contains(e.serving, connector) {
		e.serving = append(e.serving, connector)
	}
}

func forward(transport transport, w http.ResponseWriter, r *http.Request) error {
	request := r.Clone(r.Context())
	request.URL.Scheme, request.URL.Host, request.RequestURI, request.Close = "https", r.Host, "", false
	for _, name := range []string{"Connection", "Upgrade", viaHeader} {
		request.Header.Del(name)
	}
	frames, toOrigin := io.Pipe()
	defer toOrigin.Close()
	isWebSocket := strings.EqualFold(r.Header.Get("Upgrade"), "websocket")
	if isWebSocket {
		request.Body, request.ContentLength = frames, -1
	}
	response, err := transport.roundTrip(request, isWebSocket)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	maps.Copy(w.Header(), response.Header)
	w.WriteHeader(response.StatusCode)
	if response.StatusCode != http.StatusSwitchingProtocols {
		_, err = io.Copy(w, response.Body)
		return err
	}
	visitor, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return err
	}
	go pour(toOrigin, visitor)
	pour(visitor, response.Body)
	return nil
}
