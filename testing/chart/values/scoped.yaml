# An observer with every limit on its scope. Its namespaces exist in any cluster.
watchNamespaces: [default, kube-public]
watchSelector: team in (a, b)
secretNamespaces: [default]
observeOnly: true
