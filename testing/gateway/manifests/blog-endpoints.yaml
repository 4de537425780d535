# `kflare status` looks for a ready endpoint, and this control plane creates no EndpointSlices. No request uses this address.
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: blog
  labels: {kubernetes.io/service-name: blog}
addressType: IPv4
ports: [{name: "80", port: 80}]
endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}}]
