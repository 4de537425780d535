# A blackbox exporter for probe.yaml. See docs/alerts.md. If you already run one, add the module `kflare` to it instead.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kflare-blackbox
data:
  blackbox.yaml: |
    modules:
      # Success means that a request passed Cloudflare and got past Access.
      kflare:
        prober: http
        # cloudflared answers 502 only after it has tried to connect for 30 seconds.
        timeout: 40s
        http:
          # A tenant could redirect the exporter into the cluster.
          follow_redirects: false
          preferred_ip_protocol: ip4
          # A redirect proves nothing, because redirect rules come before Access.
          valid_status_codes: [200, 204, 404]
          fail_if_header_not_matches: [{header: cf-ray, regexp: .}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kflare-blackbox
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: kflare-blackbox}
  template:
    metadata:
      labels: {app.kubernetes.io/name: kflare-blackbox}
    spec:
      automountServiceAccountToken: false
      # With split-horizon DNS, the cluster's resolver would send the probes past Cloudflare.
      dnsPolicy: None
      dnsConfig:
        nameservers: [1.1.1.1, 1.0.0.1]
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: exporter
          image: prom/blackbox-exporter:v0.27.0
          args: [--config.file=/config/blackbox.yaml]
          ports:
            - {name: http, containerPort: 9115}
          readinessProbe:
            httpGet: {path: /-/healthy, port: http}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /config}
      volumes:
        - name: config
          configMap: {name: kflare-blackbox}
---
apiVersion: v1
kind: Service
metadata:
  name: kflare-blackbox
spec:
  selector: {app.kubernetes.io/name: kflare-blackbox}
  ports:
    - {name: http, port: 9115, targetPort: http}
