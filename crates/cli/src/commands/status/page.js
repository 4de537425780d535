// Draws the embedded report. Text from the cluster only ever becomes text nodes.

// The number of hosts drawn at a time. Thousands of diagrams would make typing in the filter slow.
const PAGE = 100;
// Most severe first.
const STATES = { broken: "✕", unknown: "?", warning: "!", ok: "✓", unchecked: "–" };
const ACCESS = { public: "Public", partial: "Partly public", protected: "Behind Access", private: "Private", unknown: "Protection unknown" };

const byId = (id) => document.getElementById(id);
const report = JSON.parse(byId("report").textContent);
const severity = (host) => Object.keys(STATES).indexOf(host.state);
const hosts = report.hosts.sort((a, b) => severity(a) - severity(b));
const hasProblem = ({ state }) => state !== "ok" && state !== "unchecked";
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

function drawPath({ path, access, entry, links }, _, all) {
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
    (all.length > 1 || path !== "/") && element("h3", "", element("code", "", path), badge(access, entry)),
    element("ol", "", ...links.map(box)),
    ...links.filter(hasProblem).map(problem));
}

function drawHost({ name, state, access, entry, paths }) {
  return element("article", "", element("header", "", icon(state), element("h2", "", name), badge(access, entry)), ...paths.map(drawPath));
}

function drawNode({ kind, names, state, message, healthy, children }) {
  const counts = Object.entries(healthy).map(([kind, count]) => `${count}\u00a0${kind}`).join(", ");
  return element("li", "", icon(state), element("b", "", kind), ` ${names.join(", ")} `, element("small", "", ...prose(message)),
    element("ul", "", ...children.map(drawNode), counts && element("li", "", icon("ok"), counts)));
}

function drawMore() {
  const list = byId("hosts");
  list.append(...matches.slice(list.childElementCount, list.childElementCount + PAGE).map(drawHost));
  byId("count").textContent = matches.length ? `Showing ${list.childElementCount} of ${matches.length}` : "No hosts found";
  byId("more").hidden = list.childElementCount === matches.length;
}

function filter() {
  const words = byId("filter").value.toLowerCase().replace(/https?:\/\/([^/:?\s]+)\S*/g, "$1").split(/\s+/);
  matches = selected.filter((host) => words.every((word) => host.text.includes(word)));
  byId("hosts").replaceChildren();
  drawMore();
}

function addButton(label, group) {
  if (!group.length) return;
  const button = element("button", "", `${label} `, element("b", "", `${group.length}`));
  button.ariaPressed = group === selected;
  button.addEventListener("click", () => {
    for (const other of byId("filters").querySelectorAll("button")) other.ariaPressed = other === button;
    selected = group;
    filter();
  });
  byId("filters").append(button);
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
byId("operator").textContent = `For this page, ${report.operator.message}. Last host check: ${report.hostCheck.message}.`;
byId("time").textContent = report.time.replace("T", " ").replace("Z", " UTC");
fill("unread", Object.entries(report.unread).map(([kind, error]) => element("li", "", ...prose(`${kind}: ${error}`))));
fill("tree", report.tree.map(drawNode));
if (byId("tree").querySelector(".broken")) byId("tree").firstChild.append(" ", element("span", "badge broken", "Some are failing"));
addButton("All", hosts);
addButton("Broken", hosts.filter((host) => host.state === "broken"));
for (const [access, label] of Object.entries(ACCESS)) addButton(label, hosts.filter((host) => host.access === access));
byId("filter").addEventListener("input", filter);
byId("more").addEventListener("click", drawMore);
filter();
