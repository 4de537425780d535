apiVersion: v2
name: kflare
description: A Kubernetes operator for Cloudflare zones, DNS records, tunnels, Ingresses, Workers and storage
type: application
version: 0.1.0
appVersion: "0.1.0"
kubeVersion: ">=1.33.0-0"
keywords: [cloudflare, dns, ingress, operator, tunnel]
