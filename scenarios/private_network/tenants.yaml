apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: edge}
spec: {accountRef: {name: main}, name: platform}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: edge, namespace: shop}
spec: {accountRef: {name: main}, name: shop}
