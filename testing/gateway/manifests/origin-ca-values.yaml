# Chart values. kflare can list the files of a ConfigMap, but not those of an emptyDir.
cloudflared:
  volumes:
  - {name: origin-ca, configMap: {name: origin-ca}}
  - {name: generated, emptyDir: {}}
  volumeMounts:
  - {name: origin-ca, mountPath: /etc/origin-ca, readOnly: true}
  - {name: generated, mountPath: /etc/generated, readOnly: true}
