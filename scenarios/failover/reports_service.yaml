apiVersion: v1
kind: Service
metadata: {name: reports}
spec: {clusterIP: 10.0.0.12, ports: [{name: http, port: 80}]}
