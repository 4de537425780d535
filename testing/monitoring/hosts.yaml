# The zones, tunnels and logins of testing/monitoring/run-hosts. The zone and the tunnels that it breaks are separate, so that
# their outages hide no other.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: default}
spec: {name: example.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-org, namespace: default}
spec: {name: example.org, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: web, namespace: default}
spec: {name: web, accountRef: {name: main}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: web}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, scope: Namespace, namespace: default, name: web}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: rewritten, namespace: default}
spec: {name: rewritten, accountRef: {name: main}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: rewritten}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, scope: Namespace, namespace: default, name: rewritten}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: lost, namespace: default}
spec: {name: lost, accountRef: {name: main}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: lost}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, scope: Namespace, namespace: default, name: lost}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: no-policy, namespace: default}
spec:
  accountRef: {name: main}
  domain: no-policy.example.com
  policies: [{name: Me, decision: allow, include: [{email: {email: me@example.com}}]}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: bypassed, namespace: default}
spec:
  accountRef: {name: main}
  domain: bypassed.example.com
  policies: [{name: Me, decision: allow, include: [{email: {email: me@example.com}}]}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: login, namespace: default}
spec:
  accountRef: {name: main}
  domain: login.example.com
  policies: [{name: Me, decision: allow, include: [{email: {email: me@example.com}}]}]
---
# The probes get their 502 from this tunnel. testing/monitoring/run-hosts gives it a rule and a record.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: bad-gateway, namespace: default}
spec: {name: bad-gateway, accountRef: {name: main}}
