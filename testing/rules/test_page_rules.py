"""Exports Page Rules from the sandbox, and checks what the converted rules do with requests.

Cloudflare's parser must accept each expression, but this build of it cannot run one. `evaluate` does that, and checks
that it read the same fields and strings as the parser.
"""

import itertools
import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import urlopen

import yaml
from octorules_wirefilter import parse_expression

ACCOUNT = "0123456789abcdef0123456789abcdef"
CHANGES_PLANNED = 2
TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|[\w.]+|\S')


def forward(url: str) -> dict:
    return {"forwarding_url": {"url": url, "status_code": 301}}


def ttl(seconds: int) -> dict:
    return {"mode": "override_origin", "default": seconds}


# Highest priority first.
DISABLED, UNCONVERTED = "pages.example/*", "pages.example/static/legacy/*"
PAGE_RULES = {
    DISABLED: forward("https://draft.example/"),
    UNCONVERTED: {"cache_level": "bypass", "disable_security": None},
    "http://secure.pages.example/*": {"always_use_https": None},
    "pages.example:8443/*": {"ssl": "off", "rocket_loader": "off"},
    "www.pages.example/*": forward(r"https://pages.example/\$5/$1"),
    "*.pages.example/blog/*": forward("https://blog.example/$1/$2"),
    "http*://*.pages.example/home": forward("https://$2.example/"),
    "pages.example/files/*.pdf": forward("https://files.example/$1"),
    "pages.example/find?q=old": forward("https://pages.example/new"),
    'pages.example/a"or"\\b/**': {"browser_check": "on"},
    "https://pages.example/static/*": {"cache_level": "cache_everything", "edge_cache_ttl": 7200, "polish": "off"},
    "pages.example/api*": {"cache_level": "bypass"},
    "*pages.example/*": {"browser_cache_ttl": 0, "edge_cache_ttl": 86400},
}

REST = {"browserTTL": {"mode": "respect_origin"}, "edgeTTL": ttl(86400)}
# A redirect's location, or the settings that apply.
REQUESTS = {
    "https://pages.example/": REST,
    "https://pages.example/static/legacy/a.css": {},
    "http://secure.pages.example/a?b=c": "https://secure.pages.example/a?b=c",
    "https://secure.pages.example/a": REST,
    "https://pages.example:8443/api": {"ssl": "off", "rocketLoader": False},
    "http://www.pages.example/blog/A?b=c": "https://pages.example/$5/blog/A?b=c",
    "https://www.pages.example:2053/": "https://pages.example/$5/",
    "https://eu.pages.example/BLOG/a/b?c": "https://blog.example/eu/a/b?c",
    "http://a.b.pages.example:8080/blog/": "https://blog.example/a.b/",
    "https://eu.pages.example/blog": REST,
    "https://eu.pages.example/home?a": "https://eu.example/",
    "https://pages.example/files/a/b.pdf?c": "https://files.example/a/b",
    "https://pages.example/files/a.pdf.txt": REST,
    "https://pages.example/find?q=old": "https://pages.example/new",
    "https://pages.example/find?q=older": REST,
    'https://pages.example/a"or"\\b/c': {"bic": True},
    "https://pages.example/Static/a": {"cache": True, "edgeTTL": ttl(7200), "polish": "off"},
    "http://pages.example/static/a": REST,
    "https://pages.example/api?a": {"cache": False},
    "https://other.example/?pages.example/": {},
}


def wildcard(value: str, pattern: str) -> re.Match | None:
    parts = ("(.*?)" if part == "*" else re.escape(part[-1]) for part in re.findall(r"\\.|.", pattern))
    return re.fullmatch("".join(parts), value, re.IGNORECASE)


def wildcard_replace(value: str, pattern: str, replacement: str) -> str:
    found = wildcard(value, pattern)
    return re.sub(r"\$\$|\$\{(\d)\}", lambda it: found[int(it[1])] if it[1] else "$", replacement) if found else value


def evaluate(expression: str, url: str, is_value: bool = False) -> object:
    # The parser takes only filters.
    parsed = parse_expression(f'{expression} ne ""' if is_value else expression)
    assert "error" not in parsed, parsed["error"]
    parts = urlsplit(url)
    fields = {
        "ssl": parts.scheme == "https",
        "cf.edge.server_port": parts.port or {"http": 80, "https": 443}[parts.scheme],
        "http.host": parts.hostname,
        "http.request.uri.path": parts.path,
        "http.request.uri": url.split(parts.netloc, 1)[1],
        "http.request.full_uri": url,
    }
    tokens = TOKEN.findall(expression)
    strings = {token: json.loads(token) for token in tokens if token[0] == '"'}
    assert set(parsed["fields"]) == fields.keys() & tokens, parsed
    assert not parsed["regex_literals"], "the Free plan has no regular expressions"
    # The parser reports a wildcard pattern with its own escapes still in it.
    assert set(parsed["string_literals"]) - {""} == set(strings.values()), parsed
    # `not`, `and`, brackets and calls mean the same in Python.
    values, code = fields | strings, []
    words = iter(tokens)
    for word in words:
        if word == "wildcard":
            code[-1] = f"bool(wildcard({code[-1]}, {strings[next(words)]!r}))"
        else:
            code.append(repr(values[word]) if word in values else {"eq": "=="}.get(word, word))
    functions = {"wildcard": wildcard, "wildcard_replace": wildcard_replace, "concat": lambda *texts: "".join(texts)}
    return eval(" ".join(code), functions)


def control(path: str, body: dict) -> dict:
    with urlopen(os.environ["SANDBOX_API_URL"].replace("client/v4", f"_sandbox/{path}"), json.dumps(body).encode()) as answer:
        return json.load(answer)


def run(program: str, *words: str, status: int = 0) -> str:
    settings = {"CLOUDFLARE_API_URL": os.environ["SANDBOX_API_URL"], "CLOUDFLARE_API_TOKEN": "page-rules"}
    command = [os.environ[program], *words]
    done = subprocess.run(command, env=os.environ | settings, text=True, capture_output=True, check=False)
    assert done.returncode == status, done
    return done.stdout


class Converted(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        control("tokens", {"secret": "page-rules", "user": "page-rules", "account_id": ACCOUNT})
        zone = control("zones", {"name": "pages.example", "account_id": ACCOUNT, "plan": "free"})["id"]
        for at, (url, settings) in enumerate(PAGE_RULES.items()):
            rule = {
                "targets": [{"target": "url", "constraint": {"operator": "matches", "value": url}}],
                "actions": [{"id": name} | ({} if value is None else {"value": value}) for name, value in settings.items()],
                "priority": len(PAGE_RULES) - at,
                "status": "disabled" if url == DISABLED else "active",
            }
            control("objects/page-rule", {"scope": zone, "json": rule})
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = folder.name
        cls.export = ["export", "--account-id", ACCOUNT, "--zone", "pages.example", "--account-ref", "main", "-o", cls.folder]
        run("KFLARE", *cls.export)
        cls.file = Path(cls.folder, "page-rules/pages-example.yaml.proposed")
        cls.specs = [manifest["spec"] for manifest in yaml.safe_load_all(cls.file.read_text())]

    def matching(self, url: str) -> list[dict]:
        return [spec for spec in self.specs if evaluate(spec["expression"], url)]

    def outcome(self, url: str) -> object:
        settings = {}
        for spec in self.matching(url):
            if redirect := spec.get("fromValue"):
                target, query = redirect["targetURL"], urlsplit(url).query
                location = target.get("value") or evaluate(target["expression"], url, is_value=True)
                return location + (f"?{query}" if query and redirect.get("preserveQueryString") else "")
            settings |= {name: it for name, it in spec.items() if name not in {"zoneRef", "description", "expression", "priority"}}
        return settings

    def test_each_request_gets_what_its_first_page_rule_says(self) -> None:
        for url, expected in REQUESTS.items():
            with self.subTest(url):
                self.assertEqual(self.outcome(url), expected)
        reached = {spec["description"] for url in REQUESTS for spec in self.matching(url)}
        self.assertEqual(reached, {f"Page Rule {url}" for url in PAGE_RULES.keys() - {DISABLED, UNCONVERTED}})

    def test_no_request_matches_the_rules_of_two_page_rules(self) -> None:
        urls = [urlsplit(url) for url in REQUESTS]
        for origin, path in itertools.product({it[:2] for it in urls}, {it[2:] for it in urls}):
            url = urls[0]._make(origin + path).geturl()
            self.assertLessEqual(len({spec["description"] for spec in self.matching(url)}), 1, url)

    def test_the_rules_are_applied_only_by_name(self) -> None:
        run("KFLARE", *self.export, "--force")
        self.assertNotIn("page-rule", run("KUBECTL", "apply", "-k", self.folder))
        Path(self.folder, "kustomization.yaml").unlink()
        self.assertNotIn("page-rule", run("KUBECTL", "apply", "-R", "-f", self.folder))
        self.assertNotIn("page-rule", run("KFLARE", "plan", "-R", "-f", self.folder))
        self.assertIn("page-rule", run("KFLARE", "plan", "-f", str(self.file), status=CHANGES_PLANNED))
        run("KUBECTL", "apply", "-f", str(self.file))
        ready = run("KUBECTL", "wait", "--for=condition=Ready", "--timeout=120s", "-f", str(self.file))
        self.assertEqual(len(ready.splitlines()), len(self.specs))
