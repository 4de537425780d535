"""Measures external-dns and kflare on equal sandboxes, and prints a Markdown table. Run it with `testing/external-dns/run bench`."""

import re
import resource
import sys
import time
from dataclasses import dataclass
from pathlib import Path

from cases import Objects
from sandbox import Failure, Sandbox, eventually, sandbox

HOSTS = 2000
# Without --events, a new host would wait for external-dns's next run, for up to a minute.
FLAGS = ["--source=ingress", "--policy=sync", "--txt-prefix=k8s.", "--events"]
# This includes one periodic run of external-dns.
IDLE_SECONDS = 70
SYNC_DEADLINE_SECONDS = 600


@dataclass
class Result:
    calls: int
    idle_calls: int
    idle_writes: int
    new_host_seconds: float
    peak_mib: float
    cpu_seconds: float
    records: list[str]


def wait_for_hosts(box: Sandbox, hosts: int) -> float:
    """Returns the time of the last write. It lists the records only after a write, because that slows the sandbox."""
    writes, written_at = 0, 0.0

    def is_complete() -> bool:
        nonlocal writes, written_at
        previous, writes = writes, box.count("writes")
        if writes == previous:
            return False
        written_at = time.monotonic()
        # Each host has an A record and a TXT record.
        return len(box.records()) == 2 * hosts

    if not eventually(is_complete, SYNC_DEADLINE_SECONDS):
        raise Failure(f"{hosts} hosts have only {len(box.records())} records")
    return written_at


def cpu_of_exited_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(hosts: int, is_kflare: bool) -> Result:
    *ingresses, new = (Objects().ingress(f"app-{number}", f"app-{number}") for number in range(hosts + 1))
    with sandbox(ingresses) as box:
        if is_kflare:
            box.publish(FLAGS)
        cpu = cpu_of_exited_children()
        with box.running(box.kflare_command() if is_kflare else box.external_dns_command(FLAGS)) as process:
            wait_for_hosts(box, hosts)
            calls = box.count("total")
            box.control("DELETE", "log")
            time.sleep(IDLE_SECONDS)
            idle_calls, idle_writes = box.count("total"), box.count("writes")
            box.control("DELETE", "log")
            began = time.monotonic()
            box.write(new)
            seconds = wait_for_hosts(box, hosts + 1) - began
            peak_kib = int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{process.pid}/status").read_text())[0])
        return Result(calls, idle_calls, idle_writes, seconds, peak_kib / 1024, cpu_of_exited_children() - cpu, box.records())


def main() -> None:
    theirs, ours, small = measure(HOSTS, is_kflare=False), measure(HOSTS, is_kflare=True), measure(HOSTS // 10, is_kflare=True)
    if ours.records != theirs.records:
        raise Failure("the records differ")
    # The last value is kflare's limit.
    rows: list[tuple[str, float | None, float, float | None]] = [
        ("Cloudflare calls until in sync", theirs.calls, ours.calls, theirs.calls),
        (f"Calls in the next {IDLE_SECONDS} s", theirs.idle_calls, ours.idle_calls, theirs.idle_calls),
        (f"Writes in the next {IDLE_SECONDS} s", theirs.idle_writes, ours.idle_writes, 0),
        ("Seconds until a new host is in Cloudflare", theirs.new_host_seconds, ours.new_host_seconds, 3),
        ("Peak RSS, MiB", theirs.peak_mib, ours.peak_mib, theirs.peak_mib / 2),
        (f"CPU seconds for {HOSTS // 10} hosts", None, small.cpu_seconds, None),
        ("CPU seconds", theirs.cpu_seconds, ours.cpu_seconds, 12 * small.cpu_seconds),
    ]
    print(f"| {HOSTS:,} Ingress hosts | external-dns | kflare | Limit for kflare |\n| --- | ---: | ---: | ---: |")
    for name, *values in rows:
        print("|", name, "|", " | ".join("" if value is None else f"{round(value, 2):g}" for value in values), "|")
    missed = [name for name, _, value, limit in rows if limit is not None and value > limit]
    if missed:
        sys.exit(f"over the limit: {'; '.join(missed)}")


if __name__ == "__main__":
    main()
