global: {checkNewVersion: false, sendAnonymousUsage: false}
log: {level: INFO, noColor: true}
entryPoints:
  web: {address: "10.3.0.1:8000"}
  websecure: {address: "10.3.0.1:8443"}
providers:
  kubernetesGateway:
    statusAddress: {ip: 10.3.0.1}
    # Use the Services' addresses, because this control plane creates no EndpointSlices.
    nativeLBByDefault: true
