#!/usr/bin/env python3
"""check.py PROMETHEUS_URL DASHBOARD [--host-check]: checks the dashboard and the alerts against a Prometheus that scrapes kflare.

Prints each problem and exits with 1 if there is one. testing/monitoring/run causes the activity that the checks expect. The queries
that need the host check, probes or an outage are checked only with --host-check, after the activity of testing/monitoring/run-hosts.
"""

import json
import math
import re
import sys
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

TIMEOUT_SECONDS = 30
# Long enough to cover a whole run, so that no result depends on when the activity happened.
RATE_INTERVAL = "30m"
SELECTOR = re.compile(r"\b[\w:]+\{[^}]*\}")
LABEL_VALUES = re.compile(r"label_values\((.+), (\w+)\)")
LEGEND_LABEL = re.compile(r"\{\{(\w+)\}\}")
HOST_CHECK_METRIC = re.compile(r"kflare_(host_check_|hosts?_without_endpoints|tunnel_down|probe_)|kflare:")
# Alerts whose condition the activity makes true. They may still be pending.
ACTIVE = {
    "KflareCloudflareErrors",
    "KflareDriftCorrected",
    "KflareHostOpen",
    "KflareRateLimited",
    "KflareReconcileErrors",
    "KflareResourcesNotReady",
    "KflareTokenExpiresSoon",
    "KflareTokenRejected",
}
# This series needs a second cluster or a spare pool, which the activity lacks. The alerts' unit tests cover it.
NOT_CAUSED = "kflare_standby_not_ready{"
# Alerts that an idle leader and its standby must not trigger.
SILENT = {
    "KflareBudgetLow",
    "KflareDown",
    "KflareHostCheckIncomplete",
    "KflareHostCheckStale",
    "KflareNoLeader",
    "KflareStandbyServing",
    "KflareWorkqueueBacklog",
}


class Prometheus:
    """A client of the Prometheus HTTP API."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def get(self, path: str, **parameters: str) -> Any:
        """Returns the `data` of a response."""
        url = f"{self.url}/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            with self.opener.open(url, timeout=TIMEOUT_SECONDS) as response:
                return json.load(response)["data"]
        except urllib.error.HTTPError as error:
            sys.exit(f"{path} {parameters}: {error.read().decode()}")

    def series(self, query: str) -> list[dict[str, str]]:
        """Returns the labels of each result that Grafana could draw."""
        results = self.get("query", query=query)["result"]
        return [result["metric"] for result in results if math.isfinite(float(result["value"][1]))]


def expand(query: str, variables: dict[str, str]) -> str:
    """Replaces Grafana's variables."""
    return re.sub(r"\$(\w+)", lambda match: variables[match[1]], query)


def needs_host_check(query: str) -> bool:
    """Returns true if the query has a metric that only the activity of testing/monitoring/run-hosts is sure to cause."""
    return HOST_CHECK_METRIC.search(query) is not None


def missing_series(prometheus: Prometheus, where: str, query: str) -> Iterator[str]:
    """Checks each selector alone, because `or` and `unless` can hide one that matches nothing."""
    selectors = SELECTOR.findall(query)
    if not selectors:
        yield f"{where}: no selector in {query}"
    for selector in selectors:
        if not prometheus.series(selector) and NOT_CAUSED not in selector:
            yield f"{where}: no series matches {selector}"


def dashboard_problems(prometheus: Prometheus, dashboard: Any, has_host_check: bool) -> Iterator[str]:
    """Resolves the variables as Grafana does, then runs every query."""
    variables = {"__rate_interval": RATE_INTERVAL}
    for variable in dashboard["templating"]["list"]:
        if match := LABEL_VALUES.fullmatch(variable["query"]):
            found = prometheus.series(expand(match[1], variables))
            if not found:
                yield f"variable {variable['name']} has no values"
                return
            variables[variable["name"]] = found[0][match[2]]
    targets = [(panel["title"], target) for panel in dashboard["panels"] for target in panel.get("targets", [])]
    targets = [(title, target) for title, target in targets if needs_host_check(target["expr"]) == has_host_check]
    for title, target in targets:
        query = expand(target["expr"], variables)
        yield from missing_series(prometheus, f"panel {title}", query)
        results = prometheus.series(query)
        if not results and NOT_CAUSED not in query:
            yield f"panel {title}: no data for {query}"
        for label in LEGEND_LABEL.findall(target.get("legendFormat", "")):
            if results and not any(label in result for result in results):
                yield f"panel {title}: the legend uses the missing label {label}"
    print(f"dashboard: {len(targets)} queries")


def alert_problems(prometheus: Prometheus, has_host_check: bool) -> Iterator[str]:
    """Checks the rules that Prometheus has loaded."""
    rules = {rule["name"]: rule for group in prometheus.get("rules")["groups"] for rule in group["rules"]}
    for name, rule in rules.items():
        if needs_host_check(rule["query"]) == has_host_check:
            yield from missing_series(prometheus, name, rule["query"])
        if rule["health"] != "ok":
            yield f"{name}: {rule.get('lastError', 'not evaluated yet')}"
        for alert in rule.get("alerts", []):
            if "<" in alert["annotations"]["description"]:
                yield f"{name}: broken description: {alert['annotations']['description']}"
    if not has_host_check:
        yield from (f"{name} is not active" for name in sorted(ACTIVE) if not rules[name]["alerts"])
        yield from (f"{name} is active" for name in sorted(SILENT) if rules[name]["alerts"])
    print(f"alerts: {len(rules)} rules")


def main() -> int:
    """Runs all checks once."""
    prometheus, dashboard = Prometheus(sys.argv[1]), json.loads(Path(sys.argv[2]).read_text())
    has_host_check = "--host-check" in sys.argv[3:]
    problems = [*dashboard_problems(prometheus, dashboard, has_host_check), *alert_problems(prometheus, has_host_check)]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
