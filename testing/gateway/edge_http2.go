package gateway

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"log"
	"net"
	"net/http"

	"github.com/cloudflare/cloudflared/connection"
	"golang.org/x/net/http2"
)

// cloudflared tests its network with connections to this name, and sends nothing on them.
const probeServerName = "probe.cftunnel.com"

// http2Transport is a connection that cloudflared has dialled, but on which the edge is the HTTP/2 client.
type http2Transport struct{ *http2.ClientConn }

func (c *connector) acceptHTTP2(ctx context.Context, listener net.Listener) {
	for {
		socket, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			defer socket.Close()
			if err := c.serveHTTP2(ctx, tls.Server(socket, serverTLS())); err != nil {
				log.Printf("edge: HTTP/2 connection of %s: %v", c.name, err)
			}
		}()
	}
}

func (c *connector) serveHTTP2(ctx context.Context, socket *tls.Conn) error {
	if err := socket.Handshake(); err != nil || socket.ConnectionState().ServerName == probeServerName {
		return err
	}
	client, err := new(http2.Transport).NewClientConn(socket)
	if err != nil {
		return err
	}
	transport := http2Transport{client}
	body, toCloudflared := io.Pipe()
	response, err := transport.call(ctx, connection.ControlStreamUpgrade, body)
	if err != nil {
		return err
	}
	c.serve(ctx, transport, struct {
		io.Reader
		io.WriteCloser
	}{response.Body, toCloudflared})
	return nil
}

// call sends a request that is meant for cloudflared itself.
func (t http2Transport) call(ctx context.Context, purpose string, body io.Reader) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, "https://cloudflared/", body)
	if err != nil {
		return nil, err
	}
	request.Header.Set(connection.InternalUpgradeHeader, purpose)
	return t.RoundTrip(request)
}

func (http2Transport) protocol() string { return "http2" }

func (t http2Transport) configure(ctx context.Context, configuration tunnelConfiguration) (int32, error) {
	body, err := json.Marshal(configuration)
	if err != nil {
		return 0, err
	}
	response, err := t.call(ctx, connection.ConfigurationUpdate, bytes.NewReader(body))
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	var result struct{ LastAppliedVersion int32 }
	err = json.NewDecoder(response.Body).Decode(&result)
	return result.LastAppliedVersion, err
}

func (t http2Transport) roundTrip(request *http.Request, isWebSocket bool) (*http.Response, error) {
	if isWebSocket {
		request.Header.Set(connection.InternalUpgradeHeader, connection.WebsocketUpgrade)
	}
	response, err := t.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	headers, err := connection.DeserializeHeaders(response.Header.Get(connection.ResponseUserHeaders))
	if err != nil {
		_ = response.Body.Close()
		return nil, err
	}
	response.Header = http.Header{}
	for _, header := range headers {
		response.Header.Add(header.Name, header.Value)
	}
	// HTTP/2 has no status 101, so cloudflared reported the origin's as 200.
	if response.Header.Get("Sec-WebSocket-Accept") != "" {
		response.StatusCode = http.StatusSwitchingProtocols
	}
	return response, nil
}
