#!/usr/bin/env python3
"""Generates the files that derive from the Helm chart.

From values.yaml: the chart's schema, the copy of its defaults and the reference page.
From the rendered chart: deploy/install.yaml and the kustomize base.

HELM may name the helm program. Run `cargo xtask codegen` first if a kind table has changed.
"""

import argparse
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
CHART = "deploy/charts/kflare"
NAMESPACE = "kflare-system"
ORIGIN = f"Generated from {CHART} by deploy/generate.py, do not edit."

# What `@schema NAME` stands for. A number may be quoted, as the charts of both predecessors allowed.
NAMED_SCHEMAS: dict[str, dict[str, Any]] = {
    "count": {"type": ["integer", "string"], "minimum": 0, "pattern": "^[0-9]+$"},
    # The template kflare.checkFormats checks the text, because a schema's error would only show a regular expression.
    "duration": {"type": ["string", "integer"]},
    "namespaces": {"items": {"type": "string", "pattern": "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"}},
    "port": {"type": ["integer", "string"], "minimum": 1, "maximum": 65535, "pattern": "^([0-9]+|auto)$"},
}

PAGE_HEAD = f"""<!-- {ORIGIN} -->

# Chart values

These are the values of the Helm chart in `{CHART}`. [Install](../install.md) shows how to use it. `<name>` is
the name of the Deployment, usually `kflare`. Unknown keys are ignored with a warning. `healthProbe.port` and
`cloudflaredServiceMonitor` keep the meaning that they have in STRRL's chart. `leaderElection` and `allowDefaultNamespace` of
[the Go kflare](../migrate-from-go-kflare.md) have no effect.
"""

NAMESPACE_MANIFEST = f"""apiVersion: v1
kind: Namespace
metadata:
  name: {NAMESPACE}
  labels:
    pod-security.kubernetes.io/enforce: restricted
"""

KUSTOMIZATION_HEAD = "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n"

# Lines that would make plain manifests look like part of a Helm release.
HELM_LINE = re.compile(r"^(# Source: .*| +helm\.sh/[a-z-]+: .*| +app\.kubernetes\.io/managed-by: Helm)\n", re.MULTILINE)


@dataclass
class Value:
    """One described key of values.yaml."""

    section: str
    path: list[str]
    description: str
    keywords: dict[str, Any]
    inline: str
    block: list[str] = field(default_factory=list)

    def kind(self) -> str:
        """The JSON type of the default."""
        text = self.inline or self.block[0]
        if text.startswith(("[", "- ")):
            return "array"
        if self.block or text.startswith("{"):
            return "object"
        if text in ("true", "false"):
            return "boolean"
        return "integer" if text.isdigit() else "string"

    def schema(self) -> dict[str, Any]:
        """Null is always allowed, because it is how a values file leaves a key empty."""
        schema = {"description": self.description, **self.keywords}
        if "enum" in schema:
            return {**schema, "enum": [*self.keywords["enum"], None]}
        return {**schema, "type": [*self.keywords.get("type", [self.kind()]), "null"]}

    def default(self) -> str:
        return "<br>".join(f"`{line}`" for line in self.block or [self.inline])


def read_values(text: str) -> Iterator[Value]:
    """Reads the layout that values.yaml describes at its top. Each level is indented by two spaces."""
    section, description, path = "", "", list[str]()
    keywords: dict[str, Any] = {}
    value: Value | None = None
    for number, line in enumerate(text.splitlines(), 1):
        content = line.strip()
        depth = (len(line) - len(line.lstrip())) // 2
        if value and content and depth >= len(value.path):
            value.block.append(content)
            continue
        if value:
            yield value
            value = None
        if content.startswith("## "):
            section = content.removeprefix("## ")
        elif content.startswith("# -- "):
            description = content.removeprefix("# -- ")
        elif content.startswith("# @schema "):
            given = content.removeprefix("# @schema ")
            keywords = NAMED_SCHEMAS.get(given) or json.loads(given)
        elif content.startswith("#"):
            description += content.removeprefix("#") if description else ""
        elif content:
            key, _, inline = content.partition(":")
            path = [*path[:depth], key]
            if description:
                value = Value(section, path, description, keywords, inline.strip())
                description, keywords = "", {}
            elif inline:
                sys.exit(f"{CHART}/values.yaml:{number}: describe {'.'.join(path)} in a comment that starts with `# --`")
    if value:
        yield value


def schema_of(values: list[Value]) -> str:
    """Unknown keys are allowed: STRRL's chart has no schema, and values files for it carry keys for other tools."""
    root: dict[str, Any] = {"$schema": "http://json-schema.org/draft-07/schema#", "$comment": ORIGIN, "type": "object"}
    for value in values:
        parent = root
        for key in value.path[:-1]:
            parent = parent.setdefault("properties", {}).setdefault(key, {"type": ["object", "null"]})
        parent.setdefault("properties", {})[value.path[-1]] = value.schema()
    return json.dumps(root, indent=2) + "\n"


def page_of(values: list[Value]) -> str:
    page, section = PAGE_HEAD, ""
    for value in values:
        if value.section != section:
            section = value.section
            page += f"\n## {section}\n\n| Value | Default | Description |\n| --- | --- | --- |\n"
        page += f"| `{'.'.join(value.path)}` | {value.default()} | {value.description} |\n"
    return page


def from_values() -> dict[str, str]:
    text = (ROOT / CHART / "values.yaml").read_text()
    values = list(read_values(text))
    defaults = "".join(line for line in text.splitlines(keepends=True) if line.strip()[:1] not in ("", "#"))
    return {
        f"{CHART}/values.schema.json": schema_of(values),
        f"{CHART}/files/defaults.yaml": f"# {ORIGIN}\n{defaults}",
        "docs/reference/chart-values.md": page_of(values),
    }


def from_templates() -> dict[str, str]:
    helm = os.environ.get("HELM") or run(".ci/tool", "helm").strip()
    rendered = run(helm, "template", "kflare", CHART, "--namespace", NAMESPACE, "--kube-version", "1.33.0")
    # deploy/gateway/rbac.yaml alone then turns on Gateway API, and applying these manifests again does not turn it off.
    rendered = re.sub(r"(name: CONTROLLERS\n.*)", r"\1,gateway", rendered)
    documents = [part.strip() + "\n" for part in re.split(r"(?m)^---\n", HELM_LINE.sub("", rendered)) if part.strip()]
    crds = [document for document in documents if "\nkind: CustomResourceDefinition\n" in document]
    operator = [NAMESPACE_MANIFEST, *(document for document in documents if document not in crds)]
    files = {
        "deploy/install.yaml": crds + operator,
        # Without an extension, `kubectl apply -f deploy/crds` skips this file.
        "deploy/crds/Kustomization": [crds_kustomization()],
        "deploy/kustomize/operator.yaml": operator,
        "deploy/kustomize/kustomization.yaml": [base_kustomization(crds[0])],
    }
    return {path: f"# {ORIGIN}\n" + "---\n".join(parts) for path, parts in files.items()}


def crds_kustomization() -> str:
    names = sorted(path.name for path in (ROOT / "deploy/crds").glob("*.yaml"))
    return KUSTOMIZATION_HEAD + "resources:\n" + "".join(f"- {name}\n" for name in names)


def base_kustomization(crd: str) -> str:
    """The base gives each CRD the labels that the chart has given this one."""
    labels = "".join(f"    {line}\n" for line in re.findall(r"(?m)^    app\.kubernetes\.io/.*", crd))
    return f"""{KUSTOMIZATION_HEAD}resources: [../crds, operator.yaml]
patches:
- target: {{kind: CustomResourceDefinition}}
  patch: |
    - op: add
      path: /metadata/labels
      value:
{labels}"""


def run(*command: str) -> str:
    result = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode != 0:
        sys.exit(f"failed: {' '.join(command)}")
    return result.stdout


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a file is out of date")
    is_check = parser.parse_args().check
    # In this order, because rendering reads the schema and the defaults.
    for stage in (from_values, from_templates):
        for name, text in stage().items():
            path = ROOT / name
            if path.exists() and path.read_text() == text:
                continue
            if is_check:
                sys.exit(f"{name} is out of date: run deploy/generate.py and commit the result")
            path.parent.mkdir(exist_ok=True)
            path.write_text(text)
            print(f"wrote {name}")


if __name__ == "__main__":
    main()
