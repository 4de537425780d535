#!/usr/bin/env python3
"""Tests when the chart's alerts for hosts and probes fire, with `promtool test rules` and at real durations.

Each case describes what kflare and the probes report over time, and which alerts fire when. It runs for several scrape and
evaluation intervals, and with its events at several points between two scrapes. HELM and PROMTOOL name the programs.
"""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

CHART = Path(__file__).resolve().parents[2] / "deploy/charts/kflare"
# All times are in seconds.
MINUTE, HOUR, DAY = 60, 3600, 86400
FOREVER = 3 * DAY

DOWN = 'alertname="KflareHostDown",severity="critical"'
NEVER_WORKED = 'alertname="KflareHostNeverWorked",severity="warning"'
GONE = 'alertname="KflareHostGone",severity="info"'
PROBE_FAILING = 'alertname="KflareProbeFailing",severity="critical"'
LOGIN_BYPASSED = 'alertname="KflareLoginBypassed",severity="critical"'
PAGE = 'severity="critical"'
ANY = 'severity!=""'
NOT_READY = "EndpointsNotReady"


class Intervals(NamedTuple):
    scrape: int
    evaluation: int


class Release(NamedTuple):
    name: str
    namespace: str

    def labels(self) -> str:
        return f'job="{self.name}-metrics",namespace="{self.namespace}"'


INTERVALS = (Intervals(15, 15), Intervals(30, 30), Intervals(30, 60), Intervals(60, 60))
# How much later than a scrape the events happen.
DELAYS = (0, 10, 40)
MAIN = Release("kflare", "ops")

# The start and the end of something.
Period = tuple[int, int]
ALWAYS = (0, FOREVER)


def minutes(start: int, end: int = FOREVER // MINUTE) -> Period:
    return start * MINUTE, end * MINUTE


def during(time: int, *periods: Period) -> bool:
    return any(start <= time < end for start, end in periods)


def crash_loop(ready: int, delays: list[int]) -> list[Period]:
    """The outages of a Pod that first crashes at minute 10, and `ready` seconds after each start. The last delay repeats."""
    outages, start = [], 10 * MINUTE
    for delay in delays + delays[-1:] * 40:
        outages.append((start, start + delay))
        start += delay + ready
    return outages


@dataclass
class Case:
    """The series and the expected alerts of one test."""

    length: int = 40 * MINUTE
    # Values below metrics.prometheusRule.alerts, such as `KflareHostDown.for=1h`.
    settings: tuple[str, ...] = ()
    releases: tuple[Release, ...] = (MAIN,)
    # While kflare restarts it exports nothing, and afterwards it is another Pod.
    restart: Period = (FOREVER, FOREVER)
    series: dict[str, Callable[[int], int | None]] = field(default_factory=dict)
    checks: list[tuple[str, int, Period]] = field(default_factory=list)

    def gauge(self, name: str, labels: str, value: Callable[[int], int | None], release: Release = MAIN) -> None:
        """Adds a metric of the operator. It has no series while `value` returns None."""
        old, new = (f'{name}{{{release.labels()},instance="{pod}",pod="{pod}",{labels}}}' for pod in ("old", "new"))
        self.series[old] = lambda time: value(time) if time < self.restart[0] else None
        self.series[new] = lambda time: value(time) if time >= self.restart[1] else None

    def up(self, *outages: Period, host: str = "shop", exists: Period = ALWAYS, access: str = "public", release: Release = MAIN) -> None:
        def value(time: int) -> int | None:
            return int(not during(time, *outages)) if during(time, exists) else None

        self.gauge("kflare_host_up", f'host="{host}",access="{access}"', value, release)

    def finding(
        self, metric: str, *periods: Period, host: str = "shop", reason: str = NOT_READY, name: str = "web", release: Release = MAIN
    ) -> None:
        labels = f'host="{host}",kind="Ingress",object_namespace="shop",object_name="{name}",reason="{reason}"'
        self.gauge(metric, labels, lambda time: 1 if during(time, *periods) else None, release)

    def host(self, *outages: Period, host: str = "shop", reason: str = NOT_READY, release: Release = MAIN) -> None:
        """Adds a host that works except during the outages."""
        self.up(*outages, host=host, release=release)
        self.finding("kflare_host_down", *outages, host=host, reason=reason, release=release)

    def probe(self, first: int, later: int, period: Period, host: str = "shop", path: str = "/", release: Release = MAIN) -> None:
        """Adds a URL that answers with the status `later` during the period, and otherwise with `first`."""

        def status(time: int) -> int:
            return later if during(time, period) else first

        labels = f'{release.labels()},instance="https://{host}{path}",host="{host}"'
        self.series[f"kflare_probe_http_status_code{{{labels}}}"] = status
        self.series[f"kflare_probe_success{{{labels}}}"] = lambda time: int(status(time) in (200, 204, 404))

    def fires(self, matchers: str, period: Period, count: int = 1) -> None:
        """Expects exactly that many alerts, at every moment of the period."""
        self.checks.append((matchers, count, period))

    def silent(self, matchers: str, period: Period = ALWAYS) -> None:
        self.fires(matchers, period, count=0)


CASES: dict[str, Case] = {}


def case(**options: Any) -> Callable[[Callable[[Case], None]], None]:
    """Registers a function that fills in a Case with these options."""

    def register(describe: Callable[[Case], None]) -> None:
        CASES[describe.__name__] = Case(**options)
        describe(CASES[describe.__name__])

    return register


@case()
def an_outage_pages_after_five_minutes_and_ends_five_minutes_after_it(test: Case) -> None:
    test.host(minutes(10, 25))
    test.silent(ANY, minutes(0, 15))
    test.fires(DOWN, minutes(17, 29))
    test.silent(ANY, minutes(32))
    test.silent(NEVER_WORKED)


@case()
def short_restarts_do_not_page(test: Case) -> None:
    test.host(minutes(10, 14), host="once")
    test.host((10 * MINUTE, 15 * MINUTE - 1), host="almost-five-minutes")
    test.host(minutes(10, 12), minutes(17, 19), minutes(25, 27), host="three-times")
    test.host(minutes(10, 12), minutes(14, 16), minutes(18, 20), host="three-times-in-ten-minutes")
    test.silent(ANY)


@case(length=HOUR)
def crash_loops_page_and_their_alerts_last(test: Case) -> None:
    back_off = [10, 20, 40, 80, 160, 300]
    test.host(*crash_loop(35, [150]), host="flapping")
    test.fires(f'{DOWN},host="flapping"', minutes(19))
    test.host(*crash_loop(60, back_off), host="back-off")
    test.fires(f'{DOWN},host="back-off"', minutes(26))
    test.host(*crash_loop(30, [300]), host="longest-back-off")
    test.fires(f'{DOWN},host="longest-back-off"', minutes(18))
    # This host is never down for more than 5 of 8 minutes.
    test.host(*crash_loop(210, [240]), host="over-half")
    test.fires(f'{DOWN},host="over-half"', minutes(30))


@case()
def a_pod_on_a_lost_node_pages_and_scaling_to_zero_only_warns(test: Case) -> None:
    test.host(minutes(10), host="lost-node")
    test.fires(f'{DOWN},host="lost-node"', minutes(17))
    test.up(minutes(10), host="scaled")
    test.finding("kflare_host_down", (10 * MINUTE, 10 * MINUTE + 30), host="scaled")
    test.finding("kflare_host_without_endpoints", (10 * MINUTE + 30, FOREVER), host="scaled", reason="NoEndpoints")
    test.silent(f'{PAGE},host="scaled"')
    test.fires('alertname="KflareHostWithoutEndpoints",host="scaled"', minutes(28))


@case(restart=minutes(13, 15))
def a_restart_of_kflare_does_not_restart_the_wait(test: Case) -> None:
    test.host(minutes(9))
    test.fires(DOWN, minutes(18))
    test.silent(NEVER_WORKED)


@case(restart=minutes(20, 24))
def a_restart_of_kflare_ends_no_alert_and_fires_none(test: Case) -> None:
    test.gauge("kflare_hosts", "", lambda _: 4)
    # After the gap, this host has been down for too little time to start an alert.
    test.host(minutes(12))
    test.fires(f'{DOWN},host="shop"', minutes(19))
    test.gauge("kflare_tunnel_down", 'tunnel="web"', lambda time: 1 if during(time, minutes(10)) else None)
    test.fires(f'{DOWN},tunnel="web"', minutes(17))
    test.host(host="healthy")
    test.silent('host="healthy"')
    test.host(ALWAYS, host="new")
    test.silent(f'{PAGE},host="new"')
    test.fires(f'{NEVER_WORKED},host="new"', minutes(7))
    test.up(host="admin", access="protected")
    test.probe(302, 200, minutes(5), host="admin")
    test.fires(LOGIN_BYPASSED, minutes(17))


@case()
def a_change_of_reason_or_object_does_not_restart_the_alert(test: Case) -> None:
    test.up(minutes(10))
    test.finding("kflare_host_down", minutes(10, 13))
    test.finding("kflare_host_down", minutes(13, 25), reason="BackendUnavailable")
    test.finding("kflare_host_down", minutes(25), reason="BackendUnavailable", name="renamed")
    test.fires(DOWN, minutes(17))
    test.fires(f'{DOWN},reason="BackendUnavailable",object_name="renamed"', minutes(27))


@case()
def a_host_only_warns_until_it_has_worked(test: Case) -> None:
    test.host(minutes(0, 20), minutes(25))
    test.fires(NEVER_WORKED, minutes(7, 20))
    test.silent(NEVER_WORKED, minutes(22))
    test.silent(PAGE, minutes(0, 30))
    test.fires(DOWN, minutes(32))


@case()
def one_failing_path_pages(test: Case) -> None:
    test.up()
    test.finding("kflare_host_down", minutes(10))
    test.fires(DOWN, minutes(17))


@case(settings=("KflareHostNeverWorked.severity=critical",))
def a_host_that_never_worked_can_page(test: Case) -> None:
    test.host(ALWAYS)
    test.fires(PAGE, minutes(7))


@case()
def a_missing_gauge_or_host_holds_back_no_page(test: Case) -> None:
    test.finding("kflare_host_down", ALWAYS, host="no-gauge")
    test.host(ALWAYS, host="")
    test.fires(DOWN, minutes(7), count=2)
    test.silent(NEVER_WORKED)


@case()
def a_tunnel_pages_once_even_if_its_hosts_never_worked(test: Case) -> None:
    for host in ("shop", "wiki"):
        test.host(ALWAYS, host=host, reason="TunnelDown")
    test.gauge("kflare_tunnel_down", 'tunnel="web"', lambda _: 2)
    test.fires(f'{DOWN},reason="TunnelDown",tunnel="web"', minutes(7))
    test.fires(ANY, minutes(7))


@case(length=2 * DAY + 20 * MINUTE, restart=(DAY, DAY + 3 * MINUTE))
def an_outage_of_two_days_keeps_paging(test: Case) -> None:
    test.host(minutes(10))
    test.fires(DOWN, minutes(17))
    test.silent(NEVER_WORKED)


@case(length=150 * MINUTE)
def a_name_is_new_again_after_two_hours_without_it(test: Case) -> None:
    for host, back in (("soon", 120), ("late", 135)):
        test.up(host=host, exists=minutes(0, 10), access="protected")
        test.up(ALWAYS, host=host, exists=minutes(back))
        test.finding("kflare_host_down", minutes(back), host=host)
    test.fires(f'{DOWN},host="soon"', minutes(127))
    test.silent(f'{PAGE},host="late"')
    test.fires(f'{NEVER_WORKED},host="late"', minutes(142))


@case(length=90 * MINUTE, settings=("KflareHostDown.for=23m",))
def a_longer_for_delays_the_page(test: Case) -> None:
    test.host((10 * MINUTE, 33 * MINUTE - 1), host="shorter")
    test.silent('host="shorter"')
    test.host(minutes(10, 60), host="longer")
    test.silent(ANY, minutes(0, 33))
    test.fires(f'{DOWN},host="longer"', minutes(36, 64))
    test.silent('host="longer"', minutes(67))
    test.host(*crash_loop(60, [300]), host="crash-loop")
    test.fires(f'{DOWN},host="crash-loop"', minutes(41))


@case(settings=("KflareHostDown.for=0s",))
def a_for_of_zero_pages_at_once(test: Case) -> None:
    test.host(minutes(10))
    test.silent(ANY, minutes(0, 10))
    test.fires(DOWN, minutes(11))


@case(length=HOUR)
def a_served_host_that_vanishes_is_reported_for_half_an_hour(test: Case) -> None:
    test.gauge("kflare_hosts", "", lambda time: 2 if time < 10 * MINUTE else 0)
    test.up(exists=minutes(0, 10))
    test.up(ALWAYS, host="never-served", exists=minutes(0, 10))
    test.silent(ANY, minutes(0, 15))
    test.fires(f'{GONE},host="shop"', minutes(17, 43))
    test.silent(ANY, minutes(47))
    test.silent('host="never-served"')
    test.silent(PAGE)


@case(length=HOUR, settings=("KflareHostGone.for=40m",))
def a_vanished_host_is_reported_after_a_long_for(test: Case) -> None:
    test.gauge("kflare_hosts", "", lambda _: 0)
    test.up(exists=minutes(0, 10))
    test.fires(GONE, minutes(52))


@case(restart=minutes(20, 35))
def a_host_is_not_gone_if_it_moves_or_kflare_does_not_report(test: Case) -> None:
    test.gauge("kflare_hosts", "", lambda _: 1)
    test.up(exists=minutes(0, 10))
    test.up(exists=minutes(12), access="protected")
    test.silent(ANY)


@case()
def a_host_past_the_limit_on_series_is_not_gone(test: Case) -> None:
    test.gauge("kflare_hosts", "", lambda _: 20001)
    test.up(exists=minutes(0, 10))
    test.silent(ANY)


OTHER_NAMESPACE, OTHER_NAME = Release("kflare", "staging"), Release("kflare-next", "ops")


@case(releases=(MAIN, OTHER_NAMESPACE, OTHER_NAME))
def installations_in_one_prometheus_stay_apart(test: Case) -> None:
    for release in test.releases:
        test.gauge("kflare_hosts", "", lambda _: 3, release)
    test.host(minutes(10))
    test.host(ALWAYS, release=OTHER_NAMESPACE)
    test.host(minutes(20, 23), release=OTHER_NAME)
    test.up(host="moved", exists=minutes(0, 10))
    test.up(host="moved", release=OTHER_NAME)
    test.up(host="probed")
    test.up(host="probed", access="protected", release=OTHER_NAME)
    test.probe(200, 502, minutes(15), host="probed")
    for alert in (DOWN, GONE, PROBE_FAILING):
        test.fires(f"{MAIN.labels()},{alert}", minutes(27))
    test.fires(f"{OTHER_NAMESPACE.labels()},{NEVER_WORKED}", minutes(7))
    test.silent(f"{OTHER_NAMESPACE.labels()},{PAGE}")
    test.silent(OTHER_NAME.labels())


@case()
def a_failing_probe_pages_after_ten_minutes(test: Case) -> None:
    for host, first, later in (("error", 200, 502), ("no-answer", 200, 0), ("login", 302, 530)):
        test.up(host=host)
        test.probe(first, later, minutes(10, 30), host=host)
        test.fires(f'{PROBE_FAILING},host="{host}"', minutes(22, 30))
    test.probe(200, 500, minutes(10, 30), host="error", path="/api")
    test.silent(ANY, minutes(0, 20))
    test.silent(ANY, minutes(32))


@case()
def probes_that_prove_no_outage_do_not_page(test: Case) -> None:
    for host in ("short", "blocked", "never-answered", "new-path"):
        test.up(host=host)
    test.probe(200, 502, minutes(10, 19), host="short")
    test.probe(200, 403, minutes(10), host="blocked")
    test.probe(502, 502, ALWAYS, host="never-answered")
    test.probe(200, 200, ALWAYS, host="new-path")
    test.probe(502, 502, ALWAYS, host="new-path", path="/new")
    test.up(minutes(10), host="scaled")
    test.probe(200, 502, minutes(10), host="scaled")
    test.up(host="one-path-scaled")
    test.finding("kflare_host_without_endpoints", minutes(10), host="one-path-scaled", reason="NoEndpoints")
    test.probe(200, 502, minutes(10), host="one-path-scaled", path="/api")
    test.silent(PAGE)


@case()
def an_exporter_without_egress_does_not_page(test: Case) -> None:
    for host in ("shop", "wiki"):
        test.up(host=host)
        test.probe(200, 0, minutes(10), host=host)
    test.silent(ANY)


@case()
def what_kflare_and_a_probe_both_see_pages_once(test: Case) -> None:
    """The host check finds each fault eight minutes after the probe."""
    test.up(host="one-path")
    test.finding("kflare_host_down", minutes(18), host="one-path", reason="RuleChanged")
    test.probe(200, 503, minutes(10), host="one-path")
    test.up(host="admin", access="protected")
    test.finding("kflare_host_open", minutes(18), host="admin", reason="LoginChanged")
    test.probe(302, 200, minutes(10), host="admin")
    test.fires(PAGE, minutes(25), count=2)
    test.silent(PROBE_FAILING)
    test.silent(LOGIN_BYPASSED)


@case(length=DAY + 30 * MINUTE)
def a_failing_probe_pages_for_at_most_a_day(test: Case) -> None:
    test.up()
    test.probe(200, 502, minutes(10))
    test.fires(PROBE_FAILING, (22 * MINUTE, DAY))
    test.silent(ANY, (DAY + 12 * MINUTE, FOREVER))


@case()
def a_probe_that_gets_past_a_login_pages_after_ten_minutes(test: Case) -> None:
    test.up(access="protected")
    test.probe(302, 200, minutes(10, 30))
    for access in ("public", "partial"):
        test.up(host=access, access=access)
        test.probe(200, 200, ALWAYS, host=access)
    test.up(host="not-probed", access="protected")
    test.silent(ANY, minutes(0, 20))
    test.fires(f'{LOGIN_BYPASSED},host="shop"', minutes(22, 30))
    test.silent('host!="shop",host!=""')
    test.silent(ANY, minutes(32))


def samples(value: Callable[[int], int | None], times: range) -> Iterator[str]:
    """Writes a series as Prometheus stores it: one that disappears gets a stale marker at the next scrape."""
    previous = None
    for time in times:
        current = value(max(time, 0))
        if current is not None:
            yield str(current)
        else:
            yield "_" if previous is None else "stale"
        previous = current


def promtool_test(name: str, test: Case, intervals: Intervals, delay: int) -> dict[str, Any]:
    times = range(-delay, test.length + 1, intervals.scrape)
    queries = []
    for matchers, count, (start, end) in test.checks:
        last = min(end, test.length) - 1
        # The cases have no series `up`, so KflareDown always fires.
        firing = f'count(ALERTS{{alertstate="firing",alertname!="KflareDown",{matchers}}}) or vector(0)'
        for function in ("min_over_time", "max_over_time"):
            expression = f"{function}(({firing})[{last - start}s:{intervals.evaluation}s])"
            queries.append({"expr": expression, "eval_time": f"{last}s", "exp_samples": [{"labels": "{}", "value": count}]})
    return {
        "name": f"{name}, {intervals}, events {delay} s after a scrape",
        "interval": f"{intervals.scrape}s",
        "input_series": [{"series": series, "values": " ".join(samples(value, times))} for series, value in test.series.items()],
        "promql_expr_test": queries,
    }


def render(release: Release, settings: tuple[str, ...]) -> str:
    values = ",".join(f"metrics.prometheusRule.{setting}" for setting in ("enabled=true", *(f"alerts.{text}" for text in settings)))
    command = [os.environ["HELM"], "template", release.name, str(CHART), "--namespace", release.namespace]
    command += ["--set", f"crds.enabled=false,{values}", "--show-only", "templates/prometheusrule.yaml"]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.partition("\nspec:\n")[2]


def passes(name: str, test: Case, folder: Path) -> bool:
    """Runs the case. promtool takes one evaluation interval for each file."""
    rule_files = [f"{release.name}.{release.namespace}.yaml" for release in test.releases]
    for release, file in zip(test.releases, rule_files, strict=True):
        (folder / file).write_text(render(release, test.settings))
    # A case of a day or more takes seconds, so it runs once.
    runs = [(INTERVALS[-1], 0)] if test.length > DAY else list(product(INTERVALS, DELAYS))
    files = []
    for intervals, delay in runs:
        tests = [promtool_test(name, test, intervals, delay)]
        files.append(folder / f"{name}-scrape{intervals.scrape}-evaluation{intervals.evaluation}-delay{delay}.json")
        files[-1].write_text(json.dumps({"rule_files": rule_files, "evaluation_interval": f"{intervals.evaluation}s", "tests": tests}))
    command = [os.environ["PROMTOOL"], "test", "rules", *map(str, files)]
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    print(f"ok      {name}" if result.returncode == 0 else f"FAILED  {name}\n{result.stdout}", flush=True)
    return result.returncode == 0


def main() -> int:
    """Runs the cases that the arguments name, or all."""
    with tempfile.TemporaryDirectory() as folder:
        results = [passes(name, CASES[name], Path(folder)) for name in sys.argv[1:] or CASES]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
