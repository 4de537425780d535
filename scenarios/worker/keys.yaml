apiVersion: v1
kind: Secret
metadata:
  name: keys
stringData: {a: first-value, b: second-value}
