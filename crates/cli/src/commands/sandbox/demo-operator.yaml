# Stands for the operator that runs inside the sandbox.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kflare
  namespace: kflare-system
  labels:
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/component: controller
    app.kubernetes.io/managed-by: kflare-sandbox
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: kflare}
  template:
    metadata:
      labels: {app.kubernetes.io/name: kflare}
    spec:
      containers:
        - name: manager
          image: kflare
          args:
            - run
            - "--controllers=resources,ingress,connector,gateway"
            - "--owner-id=$OWNER"
            - "--registry-zone=$ZONE"
            - "--cloudflare-rate-limit=0"
