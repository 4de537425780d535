// Draws the embedded report. Text from the cluster only ever becomes text nodes.

// The number of hosts drawn at a time. Thousands of rows would make typing in the filter slow.
const PAGE = 300;
// The causes, and the hosts of each, that fit on the first screen of a phone.
const CAUSES_SHOWN = 3;
const NAMES_SHOWN = 3;
// With more hosts than these to show, a diagram for each would hide the other rows.
const OPEN_MAX = 3;
// Most severe first.
const STATES = { broken: "✕", unknown: "?", warning: "!", ok: "✓", unchecked: "–" };
const ACCESS = { public: "Public", partial: "Partly public", protected: "Behind Access", private: "Private", unknown: "Protection unknown" };

const byId = (id) => document.getElementById(id);
const { report, state: worst, verdict, causes } = JSON.parse(byId("report").textContent);
const severity = (host) => Object.keys(STATES).indexOf(host.state);
const hosts = report.hosts.sort((a, b) => severity(a) - severity(b));
const hasProblem = ({ state }) => state !== "ok" && state !== "unchecked";
const byName = new Map(hosts.map((host) => [host.name, host]));
let selected = hosts;
let matches = hosts;

function element(tag, className, ...children) {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...children.filter(Boolean));
  return made;
}

function icon(state) {
  return Object.assign(element("span", `icon ${state}`, STATES[state]), { role: "img", title: state, ariaLabel: state });
}

// Messages quote commands in backticks.
const prose = (text) => text.split(/`([^`]+)`/).map((part, at) => (at % 2 ? element("code", "", part) : part));

const badge = (access, entry) => element("span", `badge ${access}`, entry === "anybody" ? "Anybody can log in" : ACCESS[access]);

function drawPath({ path, access, entry, admits, links }, _, all) {
  const first = links.find((link) => link.state === "broken");
  const box = (link) =>
    element("li", link === first ? "broken first" : link.state,
      element("div", "step", icon(link.state), link.step),
      // A long kind wraps between its words.
      element("div", "name", ...link.name.split(/(?<=[a-z])(?=[A-Z])/).flatMap((word) => [word, element("wbr", "")])),
      !hasProblem(link) && element("small", "", ...prose(link.message)));
  const problem = (link) =>
    element("p", `problem ${link.state}`,
      element("b", "", link === first ? `First broken link: ${link.step}` : link.step), " ", ...prose(link.message));
  return element("section", "",
    (all.length > 1 || path !== "/") && element("h4", "", element("code", "", path), badge(access, entry)),
    element("ol", "", ...links.map(box)),
    admits && element("p", "admits", element("b", "", "Admits"), " ", admits),
    ...links.filter(hasProblem).map(problem));
}

function button(className, label, action) {
  const made = element("button", className, label);
  made.addEventListener("click", action);
  return made;
}

// A wildcard or a network has no address to visit.
function visitLink({ name, access }) {
  if (access === "private" || !/^[a-z0-9.-]+$/.test(name)) return null;
  return Object.assign(element("a", "visit", "Visit ↗"), { href: `https://${name}/`, target: "_blank", rel: "noreferrer" });
}

function drawHost(host, isOpen) {
  const { name, state, access, entry, paths } = host;
  const row = element("details", "host", element("summary", "", icon(state), element("h3", "", name), badge(access, entry), visitLink(host)));
  const drawPaths = () => row.childElementCount === 1 && row.append(...paths.map(drawPath));
  row.addEventListener("toggle", drawPaths);
  if (isOpen) drawPaths();
  row.open = isOpen;
  return row;
}

function drawCause({ state, message, hosts: affected }) {
  const group = affected.map(({ name }) => byName.get(name));
  const showHosts = (label, shown) => button("link", label, () => {
    byId("filter").value = "";
    select(shown);
    byId("list").scrollIntoView();
  });
  const names = group.slice(0, NAMES_SHOWN).map((host) => showHosts(host.name, [host]));
  const others = group.length > NAMES_SHOWN && showHosts(`and ${group.length - NAMES_SHOWN} more`, group);
  return element("div", "cause", icon(state), element("div", "", element("div", "names", ...names, others), ...prose(message)));
}

// Returns the resources that have a problem, without those that only lead to one. A connector's shows in its hosts.
const failing = (nodes) => nodes.flatMap((node) => [...(hasProblem(node) && node.kind !== "Connector" ? [node] : []), ...failing(node.children)]);

function drawFailure({ kind, names, state, message }) {
  const others = names.length > NAMES_SHOWN ? ` and ${names.length - NAMES_SHOWN} more` : "";
  const title = element("div", "names", `${kind} ${names.slice(0, NAMES_SHOWN).join(", ")}${others}`);
  return element("div", "cause", icon(state), element("div", "", title, ...prose(message)));
}

function drawSummary() {
  byId("summary").className = worst;
  byId("verdict").append(icon(worst), element("span", "", ...prose(verdict)));
  for (const [name, message] of Object.entries(report.frozenAccounts ?? {})) {
    byId("causes").append(drawFailure({ state: "warning", kind: "CloudflareAccount", names: [name], message }));
  }
  const own = [["Operator", report.operator], ["Last host check", report.hostCheck]].filter(([, health]) => health.state === "warning");
  const failures = [...failing(report.tree), ...own.map(([kind, health]) => ({ ...health, kind, names: [] }))];
  const all = [...causes, ...failures].sort((a, b) => severity(a) - severity(b));
  const draw = (problems) => problems.map((problem) => (problem.hosts ? drawCause(problem) : drawFailure(problem)));
  byId("causes").append(...draw(all.slice(0, CAUSES_SHOWN)));
  const rest = all.slice(CAUSES_SHOWN);
  if (!rest.length) return;
  const more = button("link", `Show ${rest.length} more ${rest.length > 1 ? "causes" : "cause"}`, () => more.replaceWith(...draw(rest)));
  byId("causes").append(more);
}

function drawNode({ kind, names, state, message, healthy, children }) {
  const counts = Object.entries(healthy).map(([kind, count]) => `${count}\u00a0${kind}`).join(", ");
  return element("li", "", icon(state), element("b", "", kind), ` ${names.join(", ")} `, element("small", "", ...prose(message)),
    element("ul", "", ...children.map(drawNode), counts && element("li", "", icon("ok"), counts)));
}

function drawMore() {
  const list = byId("hosts");
  const areProblemsFew = matches.filter(hasProblem).length <= OPEN_MAX;
  const isOpen = (host) => matches.length === 1 || (areProblemsFew && hasProblem(host));
  list.append(...matches.slice(list.childElementCount, list.childElementCount + PAGE).map((host) => drawHost(host, isOpen(host))));
  byId("count").textContent = matches.length ? `Showing ${list.childElementCount} of ${matches.length}` : "No hosts found";
  byId("more").hidden = list.childElementCount === matches.length;
}

function filter() {
  const words = byId("filter").value.toLowerCase().replace(/https?:\/\/([^/:?\s]+)\S*/g, "$1").split(/\s+/);
  matches = selected.filter((host) => words.every((word) => host.text.includes(word)));
  byId("hosts").replaceChildren();
  drawMore();
}

// The filter buttons, each with its hosts.
const groups = new Map();

function select(group) {
  for (const [made, own] of groups) made.ariaPressed = own === group;
  selected = group;
  filter();
}

function addButton(label, group) {
  if (!group.length) return;
  const made = button("", `${label} `, () => select(group));
  made.append(element("b", "", `${group.length}`));
  groups.set(made, group);
  byId("filters").append(made);
}

function fill(id, items) {
  byId(id).append(element("ul", "", ...items));
  byId(id).hidden = !items.length;
}

for (const host of hosts) {
  const texts = host.paths.flatMap(({ path, links }) => [host.name + path, ...links.flatMap((link) => [link.name, link.message])]);
  host.text = texts.join(" ").toLowerCase();
}
byId("cluster").textContent = report.cluster;
document.title += ` of ${report.cluster}`;
byId("operator").textContent = `For this page, ${report.operator.message}. Last host check: ${report.hostCheck.message}.`.replaceAll("`", "");
byId("time").textContent = report.time.replace("T", " ").replace("Z", " UTC");
fill("unread", Object.entries(report.unread).map(([kind, error]) => element("li", "", ...prose(`${kind}: ${error}`))));
fill("tree", report.tree.map(drawNode));
drawSummary();
addButton("All", hosts);
addButton("Broken", hosts.filter((host) => host.state === "broken"));
for (const [access, label] of Object.entries(ACCESS)) addButton(label, hosts.filter((host) => host.access === access));
byId("filter").addEventListener("input", filter);
byId("more").addEventListener("click", drawMore);
select(hosts);
