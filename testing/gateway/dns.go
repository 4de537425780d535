package gateway

import (
	"context"
	"log"
	"net"
	"net/http"
	"strings"

	"github.com/miekg/dns"
)

// A domain with a wildcard record. Its address has an echo server, which calls itself "wildcard".
const wildcardDomain = "corp.example"

// resolver answers a query with the address that the function returns for its name.
type resolver func(name string) (address string, err error)

func (resolve resolver) ServeDNS(w dns.ResponseWriter, query *dns.Msg) {
	question, reply := query.Question[0], new(dns.Msg).SetReply(query)
	reply.Authoritative = true
	defer w.WriteMsg(reply)
	if question.Qtype != dns.TypeA {
		return
	}
	address, err := resolve(strings.TrimSuffix(question.Name, "."))
	if err != nil {
		reply.Rcode = dns.RcodeNameError
		return
	}
	header := dns.RR_Header{Name: question.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}
	reply.Answer = []dns.RR{&dns.A{Hdr: header, A: net.ParseIP(address)}}
}

// servePublicDNS answers every lookup of this process, so the tests and the conformance suite need no special dialer.
func servePublicDNS(edge *edge) {
	listener := listen("127.0.0.1", 0)
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("tcp", listener.Addr().String())
	}}
	go dns.ActivateAndServe(listener, nil, resolver(func(name string) (string, error) {
		address, err := edge.resolve(name)
		if err != nil {
			log.Printf("DNS: %v", err)
		}
		return address, err
	}))
}

// clusterDNS returns the resolver for Pods.
func clusterDNS(node *node) resolver {
	go http.Serve(listen(wildcardAddress, 80), echo("", "wildcard"))
	return func(name string) (string, error) {
		service, isInCluster := strings.CutSuffix(name, ".svc.cluster.local")
		switch {
		case isInCluster && strings.Count(service, ".") == 1:
			return node.resolve(service)
		case strings.HasSuffix(name, "."+wildcardDomain):
			return wildcardAddress, nil
		case name == teamHost:
			return teamAddress, nil
		default:
			return "", &net.DNSError{Name: name, IsNotFound: true}
		}
	}
}
