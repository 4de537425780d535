apiVersion: kflare.dev/v1alpha1
kind: TunnelRoute
metadata: {name: lan}
spec: {tunnelRef: {name: own}, network: 10.20.0.0/16}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelHostnameRoute
metadata: {name: wiki}
spec: {tunnelRef: {name: own}, hostname: wiki.internal}
