"""The cluster objects and the flags of external-dns that compare.py runs both programs with."""

from dataclasses import dataclass

from sandbox import GATEWAY_API, Object

NEW, OLD = "external-dns.kubernetes.io/", "external-dns.alpha.kubernetes.io/"
TUNNEL = "6ff42ae2-765d-4adf-8112-31c55c1551ef.cfargotunnel.com"
SOURCES = {
    "httproute": "--source=gateway-httproute",
    "grpcroute": "--source=gateway-grpcroute",
    "ingress": "--source=ingress",
    # Without the filter, external-dns lists Nodes, which the sandbox does not serve.
    "service": "--source=service --service-type-filter=LoadBalancer",
    "crd": "--source=crd",
}
ALL = " ".join(SOURCES.values())
ROUTES = f"{SOURCES['httproute']} {SOURCES['grpcroute']}"
TYPES = " ".join(f"--managed-record-types={name}" for name in ["A", "AAAA", "CNAME", "MX", "NS", "SRV", "TXT"])


@dataclass
class Case:
    flags: str
    policy: str = "sync"
    prefix: str = NEW
    # The name of a method of Objects.
    objects: str = "common"

    def arguments(self) -> list[str]:
        return [*self.flags.split(), f"--policy={self.policy}"]

    def cluster(self, edited: bool) -> list[Object]:
        objects = Objects(self.prefix, edited)
        return [*objects.base(), *getattr(objects, self.objects)()]


CASES = {
    **{name: Case(flags) for name, flags in SOURCES.items()},
    "all-sources": Case(ALL),
    "old-annotations": Case(f"{ALL} --annotation-prefix={OLD}", prefix=OLD),
    "both-annotations": Case(f"{ALL} --enable-legacy-annotation-prefix", objects="both_prefixes"),
    "record-types": Case(f"--source=crd {TYPES} --txt-prefix=k8s. --cloudflare-proxied"),
    "upsert-only": Case(ALL, policy="upsert-only"),
    "proxied": Case(f"{ALL} --cloudflare-proxied --txt-prefix=k8s. --txt-owner-id=home"),
    "comment": Case(f"{ALL} --cloudflare-record-comment=cluster"),
    "changed-annotations": Case(ALL, objects="changed_annotations"),
    "gateway-name": Case(f"{ROUTES} --gateway-name=external"),
    "gateway-namespace": Case(f"{ROUTES} --gateway-namespace=network"),
    "gateway-label-filter": Case(f"{ROUTES} --gateway-label-filter=scope=public"),
    "annotation-filter": Case(f"{ALL} --annotation-filter=example.com/scope=public"),
    "annotation-filter-prefix": Case(f"{ALL} --enable-legacy-annotation-prefix --annotation-filter={NEW}target", prefix=OLD),
    "label-filter": Case(f"{ALL} --label-filter=scope!=private"),
    "ingress-class": Case("--source=ingress --ingress-class=external --ignore-ingress-tls-spec"),
    "namespace": Case(f"{ALL} --namespace=default"),
    "domain-filter": Case(f"{ALL} --domain-filter=example.com --exclude-domains=lan.example.com"),
    "zone-id-filter": Case(f"{ALL} --zone-id-filter=ZONE_ID"),
    "default-targets": Case(f"{ALL} --default-targets=edge.example.net", objects="without_targets"),
    "force-default-targets": Case(f"{ALL} --default-targets=198.51.100.99 --force-default-targets", objects="without_targets"),
    "exclude-target-net": Case(f"{ALL} --exclude-target-net=198.51.100.0/24"),
    "target-net-filter": Case(f"{ALL} --target-net-filter=203.0.113.0/24"),
    "type-in-prefix": Case(ALL + " --txt-prefix=k8s.%{record_type}-"),
    "type-in-prefix-label": Case(ALL + " --txt-prefix=k8s-%{record_type}."),
    "plain-prefix": Case(f"{ALL} --txt-prefix=edns-"),
    "suffix": Case(f"{ALL} --txt-suffix=-owner"),
    "wildcard": Case(ALL, objects="wildcards"),
    "wildcard-replacement": Case(f"{ALL} --txt-prefix=k8s. --txt-wildcard-replacement=any", objects="wildcards"),
    "apex": Case(ALL + " --txt-prefix=k8s-%{record_type}.", objects="apex"),
    # The TXT record's name is outside the zone, so the apex has no owner.
    "apex-without-owner": Case(f"{ALL} --txt-prefix=k8s.", objects="apex"),
    "shared-names": Case(ALL, objects="shared_names"),
}
# The flags that `kflare export` refuses, by a word of its message.
REFUSED = {
    "traefik": "--source=traefik-proxy --policy=sync",
    "encrypt": f"--source=ingress --policy=sync --txt-encrypt-enabled --txt-encrypt-aes-key={'0' * 32}",
}


def host(name: str) -> str:
    return name if "example." in name else f"{name}.example.com"


def load_balancer(addresses: str) -> Object:
    return {"loadBalancer": {"ingress": [{"hostname" if item[0].isalpha() else "ip": item} for item in addresses.split()]}}


def endpoint(name: str, record_type: str, *targets: str, **fields: object) -> Object:
    return {"dnsName": host(name), "recordType": record_type, "targets": targets, **fields}


@dataclass
class Objects:
    """Builds sets of objects before or after an edit. A keyword argument such as `cloudflare_proxied` is an annotation."""

    prefix: str = NEW
    edited: bool = False

    def pick(self, before: str, after: str) -> str:
        return after if self.edited else before

    def item(self, kind: str, name: str, spec: Object, annotations: dict[str, str]) -> Object:
        """An object in the namespace `network` is also labelled and annotated as private, so that each filter excludes some."""
        namespace, _, name = name.rpartition("/")
        scope = "private" if namespace else "public"
        prefixed = {self.prefix + key.replace("_", "-"): value for key, value in annotations.items()}
        metadata = {"name": name, "namespace": namespace or "default", "labels": {"scope": scope}}
        return {"kind": kind, "metadata": {**metadata, "annotations": {"example.com/scope": scope, **prefixed}}, "spec": spec}

    def gateway(self, name: str, addresses: str, listeners: list[Object], **annotations: str) -> Object:
        defaults = {"protocol": "HTTP", "port": 80, "allowedRoutes": {"namespaces": {"from": "All"}}}
        spec = {"gatewayClassName": "envoy", "listeners": [{**defaults, **listener} for listener in listeners]}
        status = {"addresses": [{"type": "IPAddress", "value": address} for address in addresses.split()]}
        return {**self.item("Gateway", name, spec, annotations), "status": status}

    def route(self, name: str, hosts: str, parent: str = "external", kind: str = "HTTPRoute", accepted: str = "True", **annotations: str) -> Object:
        """`parent` is [NAMESPACE/]GATEWAY[#LISTENER]."""
        parent, _, section = parent.partition("#")
        namespace, _, parent = parent.rpartition("/")
        reference = {"group": GATEWAY_API, "kind": "Gateway", "namespace": namespace or "default", "name": parent}
        reference |= {"sectionName": section} if section else {}
        condition = {"type": "Accepted", "status": accepted, "reason": "Test", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}
        status = {"parents": [{"parentRef": reference, "controllerName": "example.net/envoy", "conditions": [condition]}]}
        spec = {"parentRefs": [reference], "hostnames": [host(item) for item in hosts.split()]}
        return {**self.item(kind, name, spec, annotations), "status": status}

    def ingress(self, name: str, hosts: str, addresses: str = "203.0.113.10", tls: str = "", **annotations: str) -> Object:
        spec = {
            "ingressClassName": "internal" if "/" in name else "external",
            "rules": [{"host": host(item)} for item in hosts.split()],
            "tls": [{"hosts": [host(item)]} for item in tls.split()],
        }
        return {**self.item("Ingress", name, spec, annotations), "status": load_balancer(addresses)}

    def service(self, name: str, hosts: str, addresses: str, external_ips: str = "", **annotations: str) -> Object:
        spec = {"type": "LoadBalancer", "ports": [{"port": 443}], "externalIPs": external_ips.split()}
        annotations |= {"hostname": ", ".join(map(host, hosts.split()))} if hosts else {}
        return {**self.item("Service", name, spec, annotations), "status": load_balancer(addresses)}

    def endpoints(self, name: str, *endpoints: Object) -> Object:
        return self.item("DNSEndpoint", name, {"endpoints": endpoints}, {})

    def base(self) -> list[Object]:
        listeners: list[Object] = [
            {"name": "lan", "hostname": "*.lan.example.com"},
            {"name": "fixed", "hostname": "fixed.example.com"},
            {"name": "own", "hostname": "own.example.com", "allowedRoutes": {"namespaces": {"from": "Same"}}},
        ]
        return [
            {"kind": "Namespace", "metadata": {"name": "network"}},
            {"kind": "GatewayClass", "metadata": {"name": "envoy"}, "spec": {"controllerName": "example.net/envoy"}},
            self.gateway("external", "203.0.113.1", [{"name": "http"}], target="external.example.com"),
            self.gateway("network/internal", self.pick("198.51.100.1", "198.51.100.2") + " 2001:db8::1", listeners),
        ]

    def common(self) -> list[Object]:
        """The edit adds, changes and removes a host in each source."""
        pick, proxied, ttl = self.pick, self.pick("true", "false"), self.pick("300", "10m")
        by_annotation = self.ingress("class-annotation", "class-annotation")
        by_annotation["metadata"]["annotations"]["kubernetes.io/ingress.class"] = by_annotation["spec"].pop("ingressClassName")
        return [
            self.route("web", pick("web web-old web.example.org", "web web-new web.example.org")),
            self.route(pick("route-old", "route-new"), pick("route-old", "route-new")),
            self.route("proxied", "route-proxied", cloudflare_proxied=proxied),
            self.route("ttl", "route-ttl", ttl=ttl, cloudflare_proxied="false"),
            self.route("target", "route-target", target="ignored.example.net"),
            self.route("both", "route-spec", hostname="route-extra.example.com"),
            self.route("annotated", "route-unused", hostname="route-only.example.com", gateway_hostname_source="annotation-only"),
            self.route("defined", "route-defined", hostname="route-unused.example.com", gateway_hostname_source="defined-hosts-only"),
            self.route("ours", "route-ours", controller="dns-controller"),
            self.route("theirs", "route-theirs", controller="none"),
            self.route("rejected", "route-rejected", accepted="False"),
            self.route("network/lan", "nas.lan no-listener own", "network/internal"),
            self.route("not-allowed", "own", "network/internal#own"),
            self.route("listener-host", "", "network/internal#fixed"),
            self.route("grpc", pick("grpc grpc-old", "grpc grpc-new"), kind="GRPCRoute"),
            self.route("network/grpc", "grpc.lan", "network/internal", kind="GRPCRoute", ttl="120"),
            self.ingress("shop", pick("shop shop-old", "shop shop-new"), pick("203.0.113.10", "203.0.113.11"), tls="shop shop-tls"),
            self.ingress(pick("ingress-old", "ingress-new"), pick("ingress-old", "ingress-new")),
            self.ingress("dual", "dual dual.example.org", "203.0.113.12 198.51.100.12 2001:db8::12"),
            self.ingress("balancer", "balancer", pick("one.example.net", "two.example.net")),
            self.ingress("target", "ingress-target", target="external.example.com.", cloudflare_proxied=proxied),
            self.ingress("targets", "ingress-targets", target=pick("203.0.113.13,203.0.113.14", "203.0.113.14, 203.0.113.15"), ttl=ttl),
            self.ingress("both", "ingress-spec", hostname="ingress-a.example.com,Ingress-B.example.com."),
            self.ingress("annotated", "ingress-unused", hostname="ingress-only.example.com", ingress_hostname_source="annotation-only"),
            self.ingress("defined", "ingress-defined", hostname="ingress-unused.example.com", ingress_hostname_source="defined-hosts-only"),
            self.ingress("comment", "ingress-comment", cloudflare_record_comment="shop", cloudflare_tags="team:web,app:shop"),
            self.ingress("theirs", "ingress-theirs", controller="none"),
            self.ingress("pending", "ingress-pending", pick("", "203.0.113.16")),
            self.ingress("no-zone", "shop.example.net"),
            self.ingress("network/admin", "admin admin.lan", "198.51.100.10"),
            by_annotation,
            self.service("mqtt", pick("mqtt mqtt-old", "mqtt mqtt-new"), pick("203.0.113.20", "203.0.113.21"), ttl=ttl),
            self.service("target", "service-target", "203.0.113.22", target="external.example.com", cloudflare_proxied=proxied),
            self.service("external-ips", "service-ips", "203.0.113.23", external_ips="203.0.113.24"),
            self.service("theirs", "service-theirs", "203.0.113.25", controller="none"),
            self.service("unnamed", "", "203.0.113.26"),
            self.service("network/db", "db.lan", "db.example.net"),
            self.endpoints(
                "tunnel",
                endpoint("external", "CNAME", TUNNEL, providerSpecific=[{"name": f"{self.prefix}cloudflare-proxied", "value": "true"}]),
                endpoint("vpn", "A", "203.0.113.30", pick("203.0.113.31", "203.0.113.32"), recordTTL=600),
                endpoint("vpn", "AAAA", "2001:db8::30", providerSpecific=[{"name": "cloudflare/proxied", "value": "false"}]),
                endpoint(pick("crd-old", "crd-new"), "CNAME", "pages.example.net"),
            ),
            self.endpoints(
                "network/mail",
                endpoint("mail", "A", "198.51.100.30"),
                endpoint("mail", "MX", "10 mx1.example.net", pick("20 mx2.example.net", "30 mx2.example.net")),
                endpoint("mail", "TXT", pick("v=spf1 -all", "v=spf1 mx -all")),
                endpoint("_dmarc", "TXT", '"v=DMARC1; p=reject"'),
                endpoint("_sip._tcp", "SRV", pick("10 5 5060 sip.example.net.", "10 5 5061 sip.example.net.")),
                endpoint("lab", "NS", "ns1.example.net", "ns2.example.net"),
            ),
        ]

    def both_prefixes(self) -> list[Object]:
        """The new prefix takes precedence."""
        both = self.ingress("prefixes", "prefixes", target="new.example.net")
        both["metadata"]["annotations"] |= {f"{OLD}target": "old.example.net", f"{OLD}ttl": "120"}
        return [*Objects(OLD, self.edited).common(), both]

    def changed_annotations(self) -> list[Object]:
        ttl = self.ingress("ttl", "ttl", ttl="300")
        if self.edited:
            # In a merge patch, null removes the key.
            ttl["metadata"]["annotations"][f"{NEW}ttl"] = None
        return [
            ttl,
            self.ingress("comment", "comment", cloudflare_record_comment=self.pick("first", "second")),
            self.ingress("tags", "tags", cloudflare_tags=self.pick("team:web", "team:shop")),
        ]

    def without_targets(self) -> list[Object]:
        """Without the entries of other types, which external-dns would turn into A records when it forces the default targets."""
        common = [item for item in self.common() if item["metadata"]["name"] != "mail"]
        return [*common, self.endpoints("defaulted", endpoint("default-a", "A"))]

    def wildcards(self) -> list[Object]:
        return [
            self.route("listener", "", "network/internal#lan"),
            self.route("wildcard", self.pick("*.old", "*.new")),
            self.ingress("wildcard", "*.example.com", self.pick("203.0.113.10", "203.0.113.11")),
        ]

    def apex(self) -> list[Object]:
        return [
            self.route("apex", self.pick("example.org old", "new")),
            self.ingress("apex", "example.com www", self.pick("203.0.113.10", "203.0.113.11")),
        ]

    def shared_names(self) -> list[Object]:
        """Each name is in two objects. The edit changes which would win in an empty zone, or withdraws the winner."""
        return [
            self.ingress("merged-tied-a", "merged", "203.0.113.41"),
            self.ingress("merged-tied-b", "merged", self.pick("203.0.113.40", "203.0.113.42")),
            self.route("same-tied-a", self.pick("same", "moved")),
            self.route("same-tied-b", "same"),
            self.ingress("alias-a", "alias", self.pick("two.example.net", "first.example.net")),
            self.ingress("alias-b", "alias", "one.example.net"),
            self.ingress("sources", "sources", self.pick("203.0.113.45", "203.0.113.43")),
            self.service("sources", "sources", "203.0.113.44"),
            self.route("types", "types"),
            self.ingress("types", "types"),
        ]
