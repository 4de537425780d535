# Generated from kinds/*.toml by kindgen, do not edit.
# Argo CD health checks for kflare's resources. Merge them into the existing ConfigMap:
#   kubectl -n argocd patch configmap argocd-cm --patch-file deploy/argocd/argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.kflare.dev_CloudflareAccount: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_AccessIdentityProvider: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_AccessServiceToken: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_AccessGroup: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_AccessPolicy: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_D1Database: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_DNSPublisher: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_EmailRoutingAddress: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_Hyperdrive: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_IPList: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_KVNamespace: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_LoadBalancerMonitor: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_NotificationWebhook: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_Queue: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_R2Bucket: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_PagesProject: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_Tunnel: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_LoadBalancerPool: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_TunnelConfiguration: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_TunnelHostnameRoute: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_TurnstileWidget: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_VirtualNetwork: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_TunnelRoute: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_WorkerScript: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_Zone: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_AccessApplication: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_APIToken: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_BotManagement: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_BulkRedirectList: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_BulkRedirectRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_CacheResponseRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_CacheRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_CompressionRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_ConfigurationRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_CustomErrorRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_CustomHostname: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_DNSRecord: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_EmailRouting: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_EmailRoutingRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_HealthCheck: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_LoadBalancer: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_LogFieldsRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_LogpushJob: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_ManagedRuleset: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_ManagedRulesetException: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_ManagedTransform: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_NotificationPolicy: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_OriginRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_PagesDomain: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_R2CustomDomain: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_RateLimitRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_RedirectRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_TransformRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_WAFCustomRule: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_WorkerCustomDomain: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_WorkerRoute: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
  resource.customizations.health.kflare.dev_ZoneSettings: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    -- A paused resource keeps its old observedGeneration, so this check comes first.
    if ready and ready.reason == "Paused" then
      return { status = "Suspended", message = ready.message }
    end
    if not ready or status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for kflare to reconcile the resource" }
    end
    -- Argo CD may prune the resource that is in the way only once this one is healthy.
    if conditions.AwaitingPrune and conditions.AwaitingPrune.message == ready.message then
      return { status = "Healthy", message = ready.reason .. ": " .. ready.message }
    end
    if stalled and stalled.status == "True" then
      return { status = "Degraded", message = stalled.reason .. ": " .. stalled.message }
    end
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.reason .. ": " .. ready.message }
