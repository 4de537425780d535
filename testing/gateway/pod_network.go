package gateway

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"os/exec"
	"runtime"
	"syscall"

	"github.com/miekg/dns"
)

const (
	edgePort   = 7844
	nameserver = "127.0.0.1"
)

// The ports on which cloudflared can reach the rest of the test: those of the Services, Pods, Traefik and the Access team.
var relayedPorts = []int32{80, 443, 3000, 8000, 8080, 8082, 8443}

// namespace is a network namespace for one cloudflared, which needs its own because all listen on the same metrics port.
// It has only loopback, so the test opens sockets inside it for everything that cloudflared may reach.
type namespace struct {
	ctx   context.Context
	calls chan func()
}

// newNamespace returns a namespace that lasts as long as the context.
func newNamespace(ctx context.Context) namespace {
	n := namespace{ctx, make(chan func())}
	go func() {
		// A namespace belongs to a thread. This one is never unlocked, so no other goroutine runs in it.
		runtime.LockOSThread()
		if err := syscall.Unshare(syscall.CLONE_NEWNET); err != nil {
			log.Fatalf("cannot create a network namespace: %v", err)
		}
		must(exec.Command("ip", "link", "set", "lo", "up").Output())
		must(exec.Command("ip", "route", "add", "local", allNetworks, "dev", "lo").Output())
		for {
			select {
			case call := <-n.calls:
				call()
			case <-ctx.Done():
				return
			}
		}
	}()
	return n
}

// inside calls a function whose new sockets and processes must belong to the namespace.
func (n namespace) inside(call func() error) error {
	result := make(chan error)
	select {
	case n.calls <- func() { result <- call() }:
		return <-result
	case <-n.ctx.Done():
		return n.ctx.Err()
	}
}

func (n namespace) dial(_ context.Context, network, address string) (socket net.Conn, err error) {
	err = n.inside(func() error {
		socket, err = net.Dial(network, address)
		return err
	})
	return socket, err
}

// connect gives the namespace the edge, a name server and the relayed ports.
func (n namespace) connect(connector *connector, resolver resolver, dropsUDP bool) error {
	return n.inside(func() error {
		tcp := listen("", edgePort)
		udp := must(net.ListenPacket("udp4", fmt.Sprint(":", edgePort)))
		queries := must(net.ListenPacket("udp4", nameserver+":53"))
		sockets := []io.Closer{tcp, udp, queries}
		go connector.acceptHTTP2(n.ctx, tcp)
		// A socket that is never read acts like a firewall that drops packets: the sender gets no ICMP error.
		if !dropsUDP {
			go connector.acceptQUIC(n.ctx, udp)
		}
		go dns.ActivateAndServe(nil, queries, resolver)
		for _, port := range relayedPorts {
			listener := listen("", port)
			sockets = append(sockets, listener)
			go relay(listener)
		}
		context.AfterFunc(n.ctx, func() {
			for _, socket := range sockets {
				_ = socket.Close()
			}
		})
		return nil
	})
}

// relay passes each connection on to the same address in the test's own namespace.
func relay(listener net.Listener) {
	for {
		caller, err := listener.Accept()
		if err != nil {
			return
		}
		target, err := net.Dial("tcp", caller.LocalAddr().String())
		if err != nil {
			log.Printf("relay: %v", err)
			_ = caller.Close()
			continue
		}
		go pour(target, caller)
		go pour(caller, target)
	}
}
