{{/* Takes (list ROOT NAME SPEC NAMESPACES). A ValidatingAdmissionPolicy, bound in those namespaces, or in all if there are none. */}}
{{- define "kflare.boundPolicy" -}}
{{- $root := first . -}}
{{- $name := printf "%s-%s" (include "kflare.fullname" $root) (index . 1) -}}
{{- $metadata := dict "name" $name "labels" (include "kflare.labels" $root | fromYaml) }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  {{- index . 2 | trim | nindent 2 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
  {{- with last . }}
  matchResources:
    matchPolicy: Equivalent
    objectSelector: {}
    namespaceSelector:
      matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}]
  {{- end }}
{{- end -}}

{{/* Only a user who may create DNSRecords can make a route replace one. The API server's defaults are spelled out, so that Argo CD sees no difference. */}}
{{- define "kflare.adoptionPolicy" -}}
{{- $keys := list "kflare.dev/adopt-external-dns" "kflare.dev/adopt-hosts" "kflare.dev/adopt-id" "kflare.dev/adoption-policy" "kflare.dev/take-from" -}}
failurePolicy: Fail
matchConstraints:
  matchPolicy: Equivalent
  namespaceSelector: {}
  objectSelector: {}
  resourceRules:
    # An update of an Ingress's status can also change its annotations.
    - {apiGroups: [networking.k8s.io], apiVersions: ["*"], resources: [ingresses, ingresses/status], operations: [CREATE, UPDATE], scope: Namespaced}
    - {apiGroups: [gateway.networking.k8s.io], apiVersions: ["*"], resources: [gateways, httproutes], operations: [CREATE, UPDATE], scope: Namespaced}
matchConditions:
  # Nothing else is evaluated for an object without these annotations.
  - name: adopts
    expression: |-
      has(object.metadata.annotations) && {{ toJson $keys }}.exists(key, key in object.metadata.annotations)
variables:
  - name: keys
    expression: |-
      {{ toJson $keys }}.filter(key, key in object.metadata.annotations)
  # This and the next two variables have an entry for the new object and, in an update, one for the old.
  - name: versions
    expression: |-
      oldObject == null ? [dyn(object)] : [dyn(object), dyn(oldObject)]
  - name: annotations
    expression: |-
      variables.versions.map(version, version.metadata.?annotations.orValue({}))
  # An HTTPRoute with a wildcard or without hostnames gets hosts from the listeners of its parents.
  - name: hosts
    expression: |-
      variables.versions.map(version,
        version.?spec.?rules.orValue([]).filter(rule, has(rule.host)).map(rule, dyn(rule.host)) +
        version.?spec.?listeners.orValue([]).map(listener, dyn(listener.?hostname.orValue('*'))) +
        version.?spec.?hostnames.orValue([]) +
        (version.?spec.?hostnames.orValue([]).size() == 0 ? version.?spec.?parentRefs.orValue([]).map(parent, dyn([parent])) : []) +
        (version.?spec.?hostnames.orValue([]).exists(host, host.startsWith('*')) ? version.spec.?parentRefs.orValue([]) : []))
  - name: addedKeys
    expression: |-
      variables.keys.filter(key, oldObject == null || !(key in variables.annotations[1]) || !(key == 'kflare.dev/adopt-hosts'
        ? sets.contains(variables.annotations[1][key].findAll('[^, \n]+'), variables.annotations[0][key].findAll('[^, \n]+'))
        : variables.annotations[1][key] == variables.annotations[0][key]))
validations:
  - expression: |-
      (variables.addedKeys.size() == 0 && variables.hosts[0].all(host, host in variables.hosts[1])) ||
      authorizer.group('kflare.dev').resource('dnsrecords').namespace(request.namespace).check('create').allowed()
    reason: Forbidden
    messageExpression: |-
      'annotation ' + (variables.addedKeys + variables.keys)[0] + ' lets kflare replace existing DNS records, so ' +
      (variables.addedKeys.size() > 0 ? 'setting it' : 'adding a host to this ' + request.kind.kind) +
      ' needs permission to create dnsrecords.kflare.dev in namespace ' + request.namespace +
      '; remove the annotation, or ask an administrator to apply this change'
{{- end -}}

{{/*
RBAC cannot limit what the operator's Secrets and Deployments contain, and either could give it another identity. Nor can it tell
the AccessApplications that the operator creates for routes from those of users.
*/}}
{{- define "kflare.operatorPolicy" -}}
{{- $label := "strrl.dev/cloudflare-tunnel-ingress-controller" -}}
failurePolicy: Fail
matchConstraints:
  matchPolicy: Equivalent
  namespaceSelector: {}
  objectSelector: {}
  resourceRules:
    - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE, UPDATE], scope: Namespaced}
    - {apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE, UPDATE, DELETE], scope: Namespaced}
    - {apiGroups: [kflare.dev], apiVersions: ["*"], resources: [accessapplications], operations: [CREATE, UPDATE, DELETE], scope: Namespaced}
matchConditions:
  - name: operator
    expression: |-
      request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "kflare.serviceAccountName" . }}'
variables:
  # The Pod that the values under `cloudflared` describe.
  - name: configured
    expression: |-
      {{ include "kflare.celLiteral" (list (include "kflare.configuredPod" . | fromJson)) }}
  # The new object and the old one, as far as the request has them.
  - name: versions
    expression: |-
      (object == null ? [] : [dyn(object)]) + (oldObject == null ? [] : [dyn(oldObject)])
  - name: isSecret
    expression: request.resource.resource == 'secrets'
  - name: isDeployment
    expression: request.resource.resource == 'deployments'
  # For each version of an AccessApplication, whether kflare created it for the annotation kflare.dev/login.
  - name: forLogin
    expression: |-
      variables.versions.map(version, version.metadata.?labels[?'kflare.dev/created-for'].orValue('') == 'login')
  # No field manager owns a container that a mutating webhook has injected.
  - name: managedContainers
    expression: |-
      variables.versions[0].metadata.?managedFields.orValue([])
        .map(entry, entry.?fieldsV1[?'f:spec'][?'f:template'][?'f:spec'].orValue({}))
        .map(pod, pod[?'f:containers'].orValue({}).map(key, key) + pod[?'f:initContainers'].orValue({}).map(key, key))
        .filter(keys, keys.size() > 0)
  - name: templates
    expression: variables.versions.map(version, version.spec.template) + [variables.configured]
  # For each template, what it runs besides cloudflared.
  - name: programs
    expression: |-
      variables.templates.map(template, template.spec.containers + template.spec.?initContainers.orValue([]))
        .map(containers, containers.filter(container, container.name in ['cloudflared', 'controlled-cloudflared-connector'] ||
          variables.managedContainers.size() == 0 ||
          variables.managedContainers.exists(keys, 'k:{"name":"' + container.name + '"}' in keys)))
        .map(containers,
          containers.map(container, container.?image.orValue('').find('^([^@]*/)?[^/:@]*'))
            .filter(repository, !repository.matches('cloudflared[^/]*$')).map(repository, 'the image ' + repository) +
          containers.filter(container, container.?command[?0].orValue('') != 'cloudflared')
            .map(container, 'a command other than cloudflared in container ' + container.name))
  # For each template, the identities and the data that it gets.
  - name: access
    expression: |-
      variables.templates.map(template, template.spec).map(pod,
        [pod.?serviceAccountName.orValue('default')].filter(name, name != 'default').map(name, 'the ServiceAccount ' + name) +
        (pod.?automountServiceAccountToken.orValue(true) ? ['a ServiceAccount token'] : []) +
        pod.?volumes.orValue([]).map(volume, 'the volume ' + ([volume] + volume.?projected.?sources.orValue([])).map(source,
          source.filter(kind, kind != 'name').map(kind, ([kind] +
            ['name', 'secretName', 'claimName', 'driver', 'server', 'path', 'reference', 'audience']
              .filter(field, source[kind][?field].orValue('') != '').map(field, string(source[kind][field]))).join(' ')
          ).join(' ')).map(text, text == '' ? 'emptyDir' : text).join(' ')) +
        (pod.containers + pod.?initContainers.orValue([])).map(container, (
          container.?env.orValue([]).map(variable, string(variable.?valueFrom.?secretKeyRef.?name.orValue(''))) +
          container.?envFrom.orValue([]).map(source, string(source.?secretRef.?name.orValue('')))
        ).filter(name, !(name in ['', 'controlled-cloudflared-token', string(variables.versions[0].metadata.name)]))
          .map(name, 'the Secret ' + name).join('\n')).join('\n').split('\n').filter(text, text != ''))
  # For each template, where it exceeds the Pod Security Standard `restricted`.
  - name: privileges
    expression: |-
      variables.templates.map(template, [template.spec].map(pod,
        ['hostNetwork', 'hostPID', 'hostIPC'].filter(field, pod[?field].orValue(false)) +
        ['nodeName', 'resourceClaims'].filter(field, field in pod) +
        [pod.?priorityClassName.orValue('')].filter(name, name.startsWith('system-')).map(name, 'the PriorityClass ' + name) +
        pod.?securityContext.?sysctls.orValue([]).map(sysctl, 'the sysctl ' + sysctl.name) +
        template.?metadata.?annotations.orValue({})
          .filter(key, key.startsWith('container.apparmor.') && template.metadata.annotations[key] == 'unconfined')
          .map(key, 'no AppArmor profile') +
        (pod.containers + pod.?initContainers.orValue([])).map(container,
          [[container.?securityContext.orValue({}), pod.?securityContext.orValue({})]].map(contexts, (
            (container.?ports.orValue([]).exists(port, has(port.hostPort)) ? ['hostPort'] : []) +
            (contexts[0].?privileged.orValue(false) ? ['privileged'] : []) +
            (contexts[0].?allowPrivilegeEscalation.orValue(true) ? ['allowPrivilegeEscalation'] : []) +
            (contexts[0].?procMount.orValue('Default') != 'Default' ? ['procMount'] : []) +
            ('ALL' in contexts[0].?capabilities.?drop.orValue([]) ? [] : ['the default capabilities']) +
            contexts[0].?capabilities.?add.orValue([]).map(name, 'the capability ' + name) +
            (contexts[0].?runAsNonRoot.or(contexts[1].?runAsNonRoot).orValue(false) &&
              contexts[0].?runAsUser.or(contexts[1].?runAsUser).orValue(1) != 0 ? [] : ['the root user']) +
            (contexts[0].?seccompProfile.or(contexts[1].?seccompProfile).?type.orValue('Unconfined') == 'Unconfined' ? ['no seccomp profile'] : []) +
            (contexts.exists(context, context.?appArmorProfile.?type.orValue('') == 'Unconfined') ? ['no AppArmor profile'] : []) +
            (contexts.exists(context, context.?windowsOptions.?hostProcess.orValue(false)) ? ['hostProcess'] : []) +
            contexts.map(context, context.?seLinuxOptions.?type.orValue('')).filter(name, name != '').map(name, 'the SELinux type ' + name)
          ).join('\n'))[0]).join('\n').split('\n').filter(text, text != ''))[0])
  - name: added
    expression: |-
      [dyn(variables.programs), dyn(variables.access), dyn(variables.privileges)]
        .map(lists, lists[0].filter(text, !(text in lists[1]) && !(text in lists[lists.size() - 1])).join(', '))
        .filter(text, text != '').join(', ')
validations:
  # kflare puts a finalizer on a token's Secret, which may have any type.
  - expression: |-
      !variables.isSecret || variables.versions[0].?type.orValue('Opaque') == 'Opaque' || (oldObject != null &&
        variables.versions[0].?data.orValue({}) == variables.versions[1].?data.orValue({}) &&
        object.metadata.?annotations.orValue({}) == oldObject.metadata.?annotations.orValue({}))
    reason: Forbidden
    message: kflare may write only Secrets of the type Opaque
  - expression: |-
      !variables.isDeployment || variables.versions.all(version,
        (version.metadata.name.endsWith('-cloudflared') && 'kflare.dev/tunnel' in version.metadata.?labels.orValue({})) ||
        (request.namespace == '{{ .Release.Namespace }}' &&
          version.metadata.?labels[?'{{ $label }}'].orValue('') == 'controlled-cloudflared-connector'))
    reason: Forbidden
    message: kflare may create, change and delete only the Deployments of its cloudflared
  - expression: |-
      !variables.isDeployment || object == null || variables.added == ''
    reason: Forbidden
    messageExpression: |-
      'kflare may not give cloudflared ' + variables.added + '; if that is intended, set it in the chart values under cloudflared'
  # On the applications of users, kflare sets only finalizers, its ID labels and annotations.
  - expression: |-
      request.resource.resource != 'accessapplications' || !(false in variables.forLogin) ||
      (request.operation == 'UPDATE' && !(true in variables.forLogin) && variables.versions[0].spec == variables.versions[1].spec)
    reason: Forbidden
    message: kflare may create, change and delete only AccessApplications with the label kflare.dev/created-for=login
{{- end -}}

{{/* The parts of cloudflared's Pod template that the policy compares, as JSON. */}}
{{- define "kflare.configuredPod" -}}
{{- $config := include "kflare.cloudflaredConfig" . | fromJson -}}
{{- $pod := $config.podSecurityContext | default dict -}}
{{- $own := $config.securityContext | default dict -}}
{{- /* kflare completes the security contexts in the same way, unless they ask for root or for privileges. */ -}}
{{- if not (regexMatch `"runAsUser":0[,}]|"runAsNonRoot":false|"privileged":true|"add":\[[^\]]*SYS_ADMIN"` (toJson (list $pod $own))) -}}
  {{- include "kflare.fillDefaults" (list $pod (dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault"))) -}}
  {{- include "kflare.fillDefaults" (list $own (dict "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")))) -}}
{{- end -}}
{{- $container := dict "name" "cloudflared" "command" (list "cloudflared") "securityContext" $own "envFrom" $config.envFrom -}}
{{- $_ := set $container "image" (.Values.cloudflared.image.repository | default "cloudflared") -}}
{{- /* A plain value is left out, because it may be confidential. */ -}}
{{- range $config.env }}{{ with .valueFrom }}{{ $_ = set $container "env" (append ($container.env | default list) (dict "valueFrom" .)) }}{{ end }}{{ end -}}
{{- $spec := dict "automountServiceAccountToken" false "securityContext" $pod "containers" (list $container) -}}
{{- range list "priorityClassName" "serviceAccountName" "volumes" }}{{ $_ = set $spec . (index $config .) }}{{ end -}}
{{- $annotations := dict -}}
{{- range $key, $value := $config.podAnnotations }}{{ if hasPrefix "container.apparmor." $key }}{{ $_ = set $annotations $key $value }}{{ end }}{{ end -}}
{{- dict "metadata" (dict "annotations" $annotations) "spec" $spec | toJson -}}
{{- end -}}

{{/* Takes (list VALUE). A CEL literal without null fields. Kubernetes accepts a map or a list of mixed types only with dyn(). */}}
{{- define "kflare.celLiteral" -}}
{{- $value := first . -}}
{{- $parts := list -}}
{{- if kindIs "map" $value -}}
  {{- range $key, $item := $value -}}
    {{- if not (kindIs "invalid" $item) }}{{ $parts = append $parts (printf "%s: %s" (toJson $key) (include "kflare.celLiteral" (list $item))) }}{{ end -}}
  {{- end -}}
  dyn({ {{- join ", " $parts -}} })
{{- else if kindIs "slice" $value -}}
  {{- range $value }}{{ $parts = append $parts (include "kflare.celLiteral" (list .)) }}{{ end -}}
  dyn([{{ join ", " $parts }}])
{{- else -}}
  dyn({{ toJson $value }})
{{- end -}}
{{- end -}}
