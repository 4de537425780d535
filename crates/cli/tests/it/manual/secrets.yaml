# What the guides create with `kubectl create`.
{apiVersion: v1, kind: ConfigMap, metadata: {name: shop, namespace: apps}, data: {index.js: 'export default { fetch() {} }'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: shop, namespace: apps}, stringData: {api-key: change-me}}
---
{apiVersion: v1, kind: Secret, metadata: {name: catalog-database, namespace: apps}, stringData: {password: change-me-too}}
---
apiVersion: v1
kind: Secret
metadata: {name: chat-webhook, namespace: dns}
stringData: {url: 'https://hooks.slack.com/services/T0/B0/KEY'}
---
apiVersion: v1
kind: Secret
metadata: {name: request-logs, namespace: dns}
stringData: {destination: 'r2://logs/{DATE}?account-id=0123456789abcdef0123456789abcdef&access-key-id=ID&secret-access-key=KEY'}
---
apiVersion: v1
kind: Secret
metadata: {name: token-issuer, namespace: kflare-system}
stringData: {CF_API_TOKEN: issuerTokenOfTheWalkThroughTheManual0000}
