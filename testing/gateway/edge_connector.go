package gateway

import (
	"context"
	"io"
	"log"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cloudflare/cloudflared/tunnelrpc"
	"github.com/cloudflare/cloudflared/tunnelrpc/pogs"
	"github.com/google/uuid"
)

// rejections counts the configurations that a cloudflared has refused to apply.
var rejections atomic.Int64

// transport is the edge's end of a QUIC or HTTP/2 connection from cloudflared.
type transport interface {
	io.Closer
	protocol() string
	roundTrip(request *http.Request, isWebSocket bool) (*http.Response, error)
	// configure returns the version that cloudflared runs afterwards.
	configure(ctx context.Context, configuration tunnelConfiguration) (applied int32, err error)
}

// connector is what the edge knows about one cloudflared process.
type connector struct {
	edge *edge
	name string
	// Empty until the first connection has registered.
	tunnel      string
	connections []*tunnelConnection
}

// tunnelConnection answers the calls on the control stream of one connection.
type tunnelConnection struct {
	transport
	connector *connector
	requests  sync.WaitGroup
}

// serve returns once cloudflared has closed the control stream and the last request has ended.
func (c *connector) serve(ctx context.Context, transport transport, control io.ReadWriteCloser) {
	connection := &tunnelConnection{transport: transport, connector: c}
	_ = tunnelrpc.NewRegistrationServer(connection).Serve(ctx, control)
	// A cloudflared that was killed has not unregistered.
	connection.UnregisterConnection(ctx)
	connection.requests.Wait()
	// Otherwise cloudflared would wait for its whole grace period.
	_ = transport.Close()
}

func (t *tunnelConnection) RegisterConnection(
	_ context.Context, auth pogs.TunnelAuth, tunnel uuid.UUID, _ byte, _ *pogs.ConnectionOptions,
) (*pogs.ConnectionDetails, error) {
	c := t.connector
	if known, _ := c.snapshot(); known == "" {
		if err := authenticate(auth, tunnel.String()); err != nil {
			return nil, err
		}
	}
	c.edge.lock.Lock()
	defer c.edge.lock.Unlock()
	c.tunnel, c.connections = tunnel.String(), append(c.connections, t)
	return &pogs.ConnectionDetails{UUID: uuid.New(), Location: "loopback", TunnelIsRemotelyManaged: true}, nil
}

func (t *tunnelConnection) UnregisterConnection(context.Context) {
	c := t.connector
	c.edge.lock.Lock()
	defer c.edge.lock.Unlock()
	c.connections = slices.DeleteFunc(c.connections, func(other *tunnelConnection) bool { return other == t })
}

// UpdateLocalConfiguration is not called for a tunnel that is managed remotely.
func (t *tunnelConnection) UpdateLocalConfiguration(context.Context, []byte) error { return nil }

func (c *connector) snapshot() (tunnel string, connections []*tunnelConnection) {
	c.edge.lock.Lock()
	defer c.edge.lock.Unlock()
	return c.tunnel, slices.Clone(c.connections)
}

// synchronize pushes each new configuration of the sandbox to cloudflared, and reports the result to the sandbox.
func (c *connector) synchronize(ctx context.Context) {
	var report connectorReport
	var pushed, applied int32
	for ctx.Err() == nil {
		time.Sleep(pollInterval)
		tunnel, connections := c.snapshot()
		state, err := readSandbox()
		// Version 0 is a tunnel that was never configured.
		if configuration := state.Configurations[tunnel]; len(connections) > 0 && configuration.Version > pushed {
			var version int32
			if version, err = connections[0].configure(ctx, configuration); err == nil {
				// cloudflared answers -1 until it has applied a configuration.
				pushed, applied = configuration.Version, max(version, 0)
				if applied != pushed {
					log.Printf("edge: %s rejected version %d; its log says why", c.name, pushed)
					rejections.Add(1)
				}
				c.edge.admit(c)
			}
		}
		if err != nil {
			log.Printf("edge: configuring %s: %v", c.name, err)
		}
		report.update(tunnel, len(connections), applied)
	}
	tunnel, _ := c.snapshot()
	report.update(tunnel, 0, applied)
}
