{{- $name := .Release.Name }}
{{- $labels := dict "app.kubernetes.io/name" .Chart.Name "app.kubernetes.io/instance" $name "app.kubernetes.io/component" "controller" }}
{{- $selector := toJson $labels }}
{{- $subjects := toJson (list (dict "kind" "ServiceAccount" "name" $name "namespace" .Release.Namespace)) }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}, labels: {{ $selector }}}
spec:
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata: {labels: {{ $selector }}}
    spec:
      serviceAccountName: {{ $name }}
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: manager
        image: localhost/pause:test
        command: [/bin/manager]
        args: [--leader-elect, --metrics-secure]
        ports: [{name: health, containerPort: 8081}, {name: metrics, containerPort: 8080}]
        resources: {requests: {cpu: 100m, memory: 64Mi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{ $name }}}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}}
  minReplicas: 2
  maxReplicas: 3
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}}
spec: {maxUnavailable: 1, selector: {matchLabels: {{ $selector }}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-metrics}
spec: {selector: {{ $selector }}, ports: [{name: metrics, port: 8080, targetPort: metrics}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $name }}}
{{- range $role, $kind := dict "manager" "ClusterRole" "leader-election" "Role" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata: {name: {{ $name }}-{{ $role }}}
rules: [{apiGroups: [""], resources: [events], verbs: [create]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata: {name: {{ $name }}-{{ $role }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $name }}-{{ $role }}}
subjects: {{ $subjects }}
{{- end }}
