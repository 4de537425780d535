"""Compares the records of external-dns and of a DNSPublisher. Run it with testing/external-dns/run.

Each case has two sandboxes with equal objects. external-dns fills the zones of one, and kflare those of the other. The records
must be equal, and neither program may write to the other's zones. All of this is checked again after an edit of the objects.
"""

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

from cases import CASES, REFUSED, Case
from sandbox import ZONES, Failure, Sandbox, eventually, request, sandbox


def run_external_dns(box: Sandbox, case: Case) -> None:
    box.run([*box.external_dns_command(case.arguments()), "--once"])


def settle_external_dns(box: Sandbox, case: Case) -> list[str]:
    """Runs external-dns until it writes nothing, and returns the records."""
    for _ in range(4):
        writes = box.count("writes")
        run_external_dns(box, case)
        if box.count("writes") == writes:
            return box.records()
    raise Failure("external-dns writes in every run")


@contextmanager
def no_write(box: Sandbox, what: str) -> Iterator[None]:
    writes, changes = box.count("writes"), len(box.control("GET", "history"))
    yield
    if box.count("writes") != writes:
        raise Failure(f"{what} wrote to Cloudflare: {box.control('GET', 'history')[changes:][:4]}")


def expect_records(box: Sandbox, expected: list[str]) -> None:
    actual = box.records()
    if actual != expected:
        lines = [f"only external-dns: {record}" for record in expected if record not in actual]
        lines += [f"only kflare:       {record}" for record in actual if record not in expected]
        raise Failure("the records differ:\n" + "\n".join(lines))


def expect_ready(publisher: str, observing: bool) -> None:
    def is_ready() -> bool:
        conditions = request("GET", publisher).get("status", {}).get("conditions", [])
        return any(item["type"] == "Ready" and item["status"] == "True" and (item["reason"] == "InSync") == observing for item in conditions)

    if not eventually(is_ready):
        raise Failure(f"the DNSPublisher is not {'InSync' if observing else 'Ready'}: {request('GET', publisher).get('status')}")


def take_over(box: Sandbox, case: Case) -> None:
    with no_write(box, "the take-over"), box.running(box.kflare_command()):
        publisher = box.publish(case.arguments(), "observe")
        expect_ready(publisher, observing=True)
        request("PATCH", publisher, {"metadata": {"annotations": None}})
        expect_ready(publisher, observing=False)
        request("DELETE", publisher)


def compare(case: Case) -> None:
    objects = case.cluster(edited=False)
    with sandbox(objects) as theirs, sandbox(objects) as ours, ours.running(ours.kflare_command()):
        publisher = ours.publish(case.arguments())
        expected: list[str] = []
        for edited in (False, True):
            try:
                theirs.apply(case.cluster(edited))
                ours.apply(case.cluster(edited))
                previous, expected = expected, settle_external_dns(theirs, case)
                if expected in ([], previous):
                    raise Failure("external-dns changed no record, so the case proves nothing")
                eventually(lambda: ours.records() == expected)  # noqa: B023
                expect_records(ours, expected)
                expect_ready(publisher, observing=False)
                with no_write(ours, "the way back"):
                    run_external_dns(ours, case)
                    take_over(theirs, case)
            except Failure as failure:
                raise Failure(f"{'after' if edited else 'before'} the edit, {failure}") from failure


def must_fail(word: str, check: Callable[[], object]) -> None:
    try:
        check()
    except Failure as failure:
        if word in str(failure).lower():
            return
        raise
    raise Failure(f'expected a failure with "{word}"')


def refusals() -> None:
    with sandbox([]) as box:
        for word, flags in REFUSED.items():
            must_fail(word, partial(box.publish, flags.split()))


def planted_difference() -> None:
    """Changes one record, which the comparison and the check for writes must both notice."""
    case = CASES["ingress"]

    def way_back() -> None:
        with no_write(box, "the way back"):
            run_external_dns(box, case)

    with sandbox(case.cluster(edited=False)) as box:
        expected = settle_external_dns(box, case)
        records = f"zones/{ZONES[0]}/dns_records"
        record = next(record for record in box.control("GET", records) if record["name"] == "shop.example.com")
        box.control("PATCH", f"{records}/{record['id']}", {"proxied": True})
        must_fail("shop.example.com", partial(expect_records, box, expected))
        must_fail("shop.example.com", way_back)


def main() -> None:
    checks: dict[str, Callable[[], None]] = {name: partial(compare, case) for name, case in CASES.items()}
    checks |= {"refusals": refusals, "planted-difference": planted_difference}
    names, failed = sys.argv[1:] or list(checks), []
    if not set(names) <= set(checks):
        sys.exit(f"usage: testing/external-dns/run [bench | CASE...]; the cases are: {' '.join(checks)}")
    for name in names:
        began = time.monotonic()
        try:
            checks[name]()
            print(f"ok  {time.monotonic() - began:3.0f} s  {name}", flush=True)
        except Failure as failure:
            failed.append(name)
            print(f"FAILED     {name}: {failure}", flush=True)
    print(f"external-dns: {len(names) - len(failed)} passed, {len(failed)} failed", *failed)
    sys.exit(bool(failed))


if __name__ == "__main__":
    main()
