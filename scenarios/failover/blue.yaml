apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: own}
spec: {accountRef: {name: main}, name: blue}
