package gateway

import (
	"context"
	"log"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/cloudflare/cloudflared/connection"
	"github.com/cloudflare/cloudflared/tunnelrpc/pogs"
	rpc "github.com/cloudflare/cloudflared/tunnelrpc/quic"
	"github.com/quic-go/quic-go"
)

const headerPrefix = connection.HTTPHeaderKey + ":"

// quicTransport is a QUIC connection from cloudflared. The edge opens a stream for each request and configuration.
type quicTransport struct{ *quic.Conn }

// quicStream can close both directions. A quic.Stream closes only the one that it writes.
type quicStream struct{ *quic.Stream }

func (s quicStream) Close() error {
	s.CancelRead(0)
	return s.Stream.Close()
}

func (c *connector) acceptQUIC(ctx context.Context, socket net.PacketConn) {
	listener, err := quic.Listen(socket, serverTLS("argotunnel"), &quic.Config{EnableDatagrams: true})
	if err != nil {
		log.Printf("edge: QUIC listener of %s: %v", c.name, err)
		return
	}
	defer listener.Close()
	for {
		peer, err := listener.Accept(ctx)
		if err != nil {
			return
		}
		go func() {
			// The first stream is the control stream. A probe closes its connection without one.
			if control, err := peer.AcceptStream(ctx); err == nil {
				c.serve(ctx, quicTransport{peer}, quicStream{control})
			}
		}()
	}
}

func (quicTransport) protocol() string { return "quic" }

func (t quicTransport) Close() error { return t.CloseWithError(0, "") }

func (t quicTransport) configure(ctx context.Context, configuration tunnelConfiguration) (int32, error) {
	stream, err := t.OpenStreamSync(ctx)
	if err != nil {
		return 0, err
	}
	client, err := rpc.NewCloudflaredClient(ctx, quicStream{stream}, time.Minute)
	if err != nil {
		return 0, err
	}
	defer client.Close()
	result, err := client.UpdateConfiguration(ctx, configuration.Version, configuration.Config)
	if err != nil {
		return 0, err
	}
	return result.LastAppliedVersion, nil
}

func (t quicTransport) roundTrip(request *http.Request, isWebSocket bool) (*http.Response, error) {
	stream, err := t.OpenStreamSync(request.Context())
	if err != nil {
		return nil, err
	}
	kind := pogs.ConnectionTypeHTTP
	if isWebSocket {
		kind = pogs.ConnectionTypeWebsocket
	} else if request.ContentLength < 0 {
		// cloudflared drops a body that no header announces.
		request.Header.Set("Transfer-Encoding", "chunked")
	}
	metadata := []pogs.Metadata{{Key: connection.HTTPMethodKey, Val: request.Method}, {Key: connection.HTTPHostKey, Val: request.Host}}
	for name, values := range request.Header {
		for _, value := range values {
			metadata = append(metadata, pogs.Metadata{Key: headerPrefix + name, Val: value})
		}
	}
	client := rpc.RequestClientStream{ReadWriteCloser: stream}
	if err := client.WriteConnectRequestData(request.URL.String(), kind, metadata...); err != nil {
		return nil, err
	}
	go pour(stream, request.Body)
	answer, err := client.ReadConnectResponseData()
	if err != nil {
		return nil, err
	}
	// An error, such as an unreachable origin, comes without a status.
	response := &http.Response{StatusCode: http.StatusBadGateway, Header: http.Header{}, Body: quicStream{stream}}
	for _, entry := range answer.Metadata {
		if name, isHeader := strings.CutPrefix(entry.Key, headerPrefix); isHeader {
			response.Header.Add(name, entry.Val)
		} else if entry.Key == connection.HTTPStatus {
			response.StatusCode, err = strconv.Atoi(entry.Val)
		}
	}
	return response, err
}
