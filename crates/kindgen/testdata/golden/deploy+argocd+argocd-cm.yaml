# Generated from kinds/*.toml by kindgen, do not edit.
# Argo CD health checks for kflare's resources. Merge them into the existing ConfigMap:
#   kubectl -n argocd patch configmap argocd-cm --patch-file deploy/argocd/argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.toys.example_Shelf: |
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
  resource.customizations.health.toys.example_RedWidget: |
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
