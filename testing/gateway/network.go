// Package gateway tests kflare's routing with real requests, which pass from a stand-in for Cloudflare's edge through
// the real cloudflared to imitated Pods. The stand-ins run in the test's process. Run it with testing/gateway/run.
package gateway

import (
	"fmt"
	"io"
	"net"
)

// The script `part` routes these networks and addresses to loopback.
const (
	allNetworks     = "10.0.0.0/14"
	podNetwork      = "10.1"
	tunnelNetwork   = "10.2"
	teamAddress     = "10.3.0.2"
	wildcardAddress = "10.3.0.3"
)

func nthAddress(network string, n int) string {
	return fmt.Sprintf("%s.%d.%d", network, n/250, n%250+1)
}

func listen(address string, port int32) net.Listener {
	return must(net.Listen("tcp4", fmt.Sprint(address, ":", port)))
}

// pour copies one direction of a connection until either side ends it.
func pour(to io.WriteCloser, from io.Reader) {
	_, _ = io.Copy(to, from)
	_ = to.Close()
}
