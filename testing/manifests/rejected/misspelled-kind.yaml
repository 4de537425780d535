apiVersion: v1
kind: secret
metadata: {name: r}
