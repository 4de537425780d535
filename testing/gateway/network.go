// Package gateway tests kflare's routing with real requests, which pass from an imitation of Cloudflare's edge through
// cloudflared to imitated Pods. All of these run in the test's process. Run it with .ci/gateway.
package gateway

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"strings"

	"github.com/miekg/dns"
)

// The script `part` routes these networks to loopback.
const (
	podNetwork    = "10.1"
	tunnelNetwork = "10.2"
)

func nthAddress(network string, n int) string {
	return fmt.Sprintf("%s.%d.%d", network, n/250, n%250+1)
}

func listen(address string, port int32) net.Listener {
	listener, err := net.Listen("tcp", fmt.Sprint(address, ":", port))
	if err != nil {
		log.Fatal(err)
	}
	return listener
}

// pour copies one direction of a connection until either side ends it.
func pour(to io.WriteCloser, from io.Reader) {
	_, _ = io.Copy(to, from)
	_ = to.Close()
}

// serveDNS answers every lookup of this process, so cloudflared and the conformance suite need no special dialer.
func serveDNS(node *node, edge *edge) {
	listener := listen("127.0.0.1", 0)
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("tcp", listener.Addr().String())
	}}
	go dns.ActivateAndServe(listener, nil, dns.HandlerFunc(func(w dns.ResponseWriter, query *dns.Msg) {
		question, reply := query.Question[0], new(dns.Msg).SetReply(query)
		reply.Authoritative = true
		defer w.WriteMsg(reply)
		if question.Qtype != dns.TypeA {
			return
		}
		resolve := edge.resolve
		name, isService := strings.CutSuffix(strings.TrimSuffix(question.Name, "."), ".svc.cluster.local")
		if isService {
			resolve = node.resolve
		}
		address, err := resolve(name)
		if err != nil {
			log.Printf("DNS: %v", err)
			reply.Rcode = dns.RcodeNameError
			return
		}
		header := dns.RR_Header{Name: question.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}
		reply.Answer = []dns.RR{&dns.A{Hdr: header, A: net.ParseIP(address)}}
	}))
}
