# Each value that the operator's admission policy compares, with fields that the API server completes or drops.
cloudflared:
  image: {repository: "registry.example.com:5000/tunnel", tag: 2026.11.2}
  serviceAccountName: cloudflared
  priorityClassName: system-cluster-critical
  podAnnotations: {example.com/owner: edge}
  env:
    - {name: TUNNEL_POST_QUANTUM, value: "true"}
    - {name: HTTPS_PROXY, valueFrom: {secretKeyRef: {name: proxy, key: url}}}
    - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
  envFrom: [{secretRef: {name: more}}, {configMapRef: {name: more}}]
  imagePullSecrets: [{name: mirror}]
  podSecurityContext:
    fsGroup: 1000000000
    sysctls: [{name: net.ipv4.ping_group_range, value: 65532 65532}]
    seLinuxOptions: {type: container_t}
  securityContext:
    runAsUser: 1000
    capabilities: {add: [NET_RAW], drop: []}
    seccompProfile: {type: Unconfined}
    appArmorProfile: {type: Unconfined}
  volumes:
    - {name: origin-ca, configMap: {name: origin-ca, optional: true, items: [{key: ca.crt, path: ca.crt}]}}
    - {name: client, secret: {secretName: client, defaultMode: 0440}}
    - {name: node, hostPath: {path: /etc/ssl}}
    - {name: scratch, emptyDir: {sizeLimit: 0.5Gi}}
    - {name: implicit}
    - {name: claim, persistentVolumeClaim: {claimName: data, readOnly: false}}
    - {name: store, csi: {driver: secrets-store.csi.k8s.io, volumeAttributes: {secretProviderClass: 'a "quoted" <name>'}}}
    - name: bundle
      projected:
        sources:
          - configMap: {name: bundle}
          - serviceAccountToken: {path: token, audience: vault}
          - downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}
  volumeMounts: [{name: origin-ca, mountPath: /etc/origin-ca, readOnly: true}]
