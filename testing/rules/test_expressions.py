"""Checks every rule expression in the samples and docs with wirefilter, Cloudflare's expression parser.

The sandbox does not parse expressions, so no other test would notice a misspelled field in an example.
"""

import json
import re
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import yaml
from octorules_wirefilter import parse_expression

ROOT = Path(__file__).resolve().parents[2]
FENCE = re.compile(r"^ *```(\w*)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)
KEYS = {"expression", "countingExpression"}
# One of the keys in a command or its output, and its value if that is a JSON string.
KEY_IN_TEXT = re.compile(r'\b(?:expression|countingExpression)"?: *("(?:[^"\\]|\\.)*")?')
# Inline code is an expression if it applies an operator or a function to a field.
INLINE = re.compile(r"`((?=[^`]*[ (])[^`]*(?<![\w./])(?:http|ip|cf)\.[a-z][^`]*)`")
# Under these keys, an expression computes a string instead of matching requests.
VALUE_PARENTS = {"targetURL", "path", "query", "headers"}


class Expression(NamedTuple):
    line: int
    text: str
    is_value: bool = False


def in_node(node: yaml.Node, first_line: int, parent: str = "") -> Iterator[Expression]:
    if isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from in_node(item, first_line, parent)
    elif isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if key.value in KEYS:
                yield Expression(first_line + value.start_mark.line, value.value, parent in VALUE_PARENTS)
            else:
                yield from in_node(value, first_line, key.value)


def in_yaml(text: str, first_line: int = 1) -> Iterator[Expression]:
    for document in yaml.compose_all(text):
        yield from in_node(document, first_line)


def in_markdown(text: str) -> Iterator[Expression]:
    for fence in FENCE.finditer(text):
        first_line = text.count("\n", 0, fence.start(2)) + 1
        if fence[1] == "yaml":
            yield from in_yaml(fence[2], first_line)
            continue
        for key in KEY_IN_TEXT.finditer(fence[2]):
            # A value that cannot be extracted counts as blank, so that it fails instead of going unchecked.
            yield Expression(first_line + fence[2].count("\n", 0, key.start()), json.loads(key[1] or '""'))
    prose = FENCE.sub(lambda fence: "\n" * fence[0].count("\n"), text)
    for number, line in enumerate(prose.splitlines(), 1):
        for code in re.findall(r"`[^`]*`", line):
            if inline := INLINE.fullmatch(code):
                yield Expression(number, inline[1], is_value=error(Expression(number, inline[1])) is not None)


def error(expression: Expression) -> str | None:
    if not expression.text.strip():
        return "the expression is blank, or is neither in a YAML block nor a JSON string"
    # Cloudflare accepts a bare `true`, but this build of the parser does not.
    if expression.text == "true" and not expression.is_value:
        return None
    # The parser takes only filters. Comparing a value with a string also checks its type.
    return parse_expression(f'{expression.text} ne ""' if expression.is_value else expression.text).get("error")


class Examples(unittest.TestCase):
    def check(self, paths: list[Path]) -> None:
        count = 0
        for path in paths:
            extract = in_markdown if path.suffix == ".md" else in_yaml
            for expression in extract(path.read_text(encoding="utf-8")):
                count += 1
                with self.subTest(f"{path.relative_to(ROOT)}:{expression.line}"):
                    if message := error(expression):
                        self.fail(message)
        self.assertGreater(count, 0, "no expression was found")
        print(f"checked {count} expressions in {len(paths)} files")

    def test_samples(self) -> None:
        self.check(sorted(ROOT.glob("deploy/samples/*.yaml")))

    def test_docs(self) -> None:
        self.check([ROOT / "README.md", *sorted(ROOT.glob("docs/**/*.md"))])


class PlantedFaults(unittest.TestCase):
    """Each page is valid as written, and must fail once its field is misspelled."""

    PAGES = (
        '```yaml\nspec:\n  expression: http.host eq "a"\n```',
        '```yaml\nspec:\n  expression: >-\n    ssl and\n    http.host eq "a"\n```',
        '```yaml\nratelimit: {countingExpression: http.host eq "a"}\n```',
        "```yaml\nheaders:\n- expression: lower(http.host)\n```",
        '```sh\nkubectl patch -p \'{"spec": {"expression": "http.host eq \\"a\\""}}\'\n```',
        'Match with `http.host eq "a"`.',
        'Compute `concat("https://", http.host)`.',
    )

    def verdicts(self, page: str) -> list[bool]:
        return [error(expression) is None for expression in in_markdown(page)]

    def test_a_misspelled_field_fails(self) -> None:
        for page in self.PAGES:
            with self.subTest(page):
                self.assertEqual(self.verdicts(page), [True])
                self.assertEqual(self.verdicts(page.replace("http.host", "http.hots")), [False])

    def test_a_wrong_type_fails(self) -> None:
        for spec in ('expression: ip.src eq "a"', "expression: http.host", "path: {expression: ip.src}"):
            with self.subTest(spec):
                self.assertEqual(self.verdicts(f"```yaml\n{spec}\n```"), [False])

    def test_an_expression_that_cannot_be_extracted_fails(self) -> None:
        self.assertEqual(self.verdicts("```sh\ncat <<END\nexpression: ssl\nEND\n```"), [False])
