// The API reference: Swagger UI with groups in the order of the work, the manual, and a search of both.
// @ts-check

/** @typedef {{ name: string, description: string, operations: string[] }} Group */
/** @typedef {{ title: string, address: string, text: string }} Section */
/** @typedef {Record<string, string>} Guides The Markdown of each guide, by its name. */

// Swagger UI shows code in bold purple, and breaks its lines within words.
const STYLE = `
  #swagger-ui .renderedMarkdown code { color: #1f2328; font-size: 13px; font-weight: 400; padding: 1px 4px; }
  #swagger-ui .renderedMarkdown pre { background: #eff1f3; overflow-x: auto; padding: 12px; white-space: pre; }
  #swagger-ui .renderedMarkdown pre code { background: none; line-height: 1.5; padding: 0; }
  #swagger-ui .renderedMarkdown p { word-break: normal; }`;

const TOKEN = "**Get a token:** [the sandbox](?guide=sandbox) writes one for each role to `sandbox.json`. " +
  "Paste one under **Authorize** to send requests from this page. For another server in development mode, " +
  "run `permanence token --council CODE --role ROLE`. In production, tokens come from [your identity provider](?guide=deployment).";

/** The most sections of the manual that a search shows. */
const MAX_SECTIONS = 12;

/** @param {string} address */
async function read(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address} returned ${response.status}`);
  return response.json();
}

/**
 * @param {any} spec
 * @returns {any[]}
 */
function operationsOf(spec) {
  return Object.entries(spec.paths).flatMap(([path, item]) =>
    Object.values(item).map((operation) => ({ path, operation })));
}

/**
 * The names and texts in a part of the description, and in the schemas that it refers to.
 * @param {any} part
 * @param {any} schemas
 * @param {Set<string>} seen
 * @returns {string[]}
 */
function textsOf(part, schemas, seen) {
  if (typeof part === "string") return [part];
  return Object.entries(part ?? {}).flatMap(([key, value]) => {
    if (key === "$ref") {
      const name = value.replace("#/components/schemas/", "");
      return seen.has(name) ? [] : textsOf(schemas[name], schemas, seen.add(name));
    }
    if (key === "properties" || key === "content") {
      return [...Object.keys(value), ...textsOf(Object.values(value), schemas, seen)];
    }
    return ["example", "examples", "headers", "type", "in"].includes(key) ? [] : textsOf(value, schemas, seen);
  });
}

/**
 * The operations that have every word of a phrase, by where they have them.
 * @param {any} spec
 * @param {Group[]} groups
 * @returns {(phrase: string) => Group[]}
 */
function searchOf(spec, groups) {
  const names = ["Found in the name or summary", "Found in the description", "Found in parameters and fields"];
  const texts = new Map(operationsOf(spec).map(({ path, operation }) => {
    const { operationId, summary, description, parameters, requestBody, responses } = operation;
    const name = `${operationId} ${summary} ${path}`;
    const rest = textsOf([parameters, requestBody, responses], spec.components.schemas, new Set());
    const levels = [[name], [name, description], [name, description, ...rest]];
    return [operationId, levels.map((level) => level.join(" ").toLowerCase())];
  }));
  // The first group repeats operations of the others.
  const ids = groups.slice(1).flatMap((group) => group.operations);
  return (phrase) => {
    const words = phrase.toLowerCase().split(/\s+/);
    const levels = ids.map((id) => texts.get(id)?.findIndex((text) => words.every((word) => text.includes(word))));
    return names.map((name, level) => ({ name, description: "", operations: ids.filter((_, at) => levels[at] === level) }));
  };
}

/**
 * The name of a heading in an address, as on GitHub.
 * @param {string} heading
 */
function anchorOf(heading) {
  return heading.trim().toLowerCase().replaceAll(" ", "-").replace(/[^\p{L}\p{N}_-]/gu, "");
}

/**
 * The sections of the manual that have every word of a phrase: first those with the words in their heading, then those with the
 * whole phrase.
 * @param {Guides} guides
 * @returns {(phrase: string) => Section[]}
 */
function manualSearchOf(guides) {
  const sections = Object.entries(guides).flatMap(([name, page]) => {
    const pageTitle = page.split("\n", 1)[0].slice(2);
    // A comment in a block of code is not a heading.
    const parts = page.replace(/^```[^]*?^```$/gm, (code) => code.replace(/^#/gm, " ")).split(/^#+ /m).slice(1);
    return parts.map((part, at) => {
      const heading = part.split("\n", 1)[0].replaceAll("`", "");
      const address = at ? `?guide=${name}#${anchorOf(heading)}` : `?guide=${name}`;
      return { title: at ? `${pageTitle}: ${heading}` : pageTitle, address, text: part.toLowerCase() };
    });
  });
  return (phrase) => {
    const words = phrase.toLowerCase().split(/\s+/);
    const hasAll = (/** @type {string} */ text) => words.every((word) => text.includes(word));
    const rank = (/** @type {Section} */ { title, text }) => hasAll(title.toLowerCase()) ? 0 : text.includes(words.join(" ")) ? 1 : 2;
    return sections.filter(({ text }) => hasAll(text)).sort((one, other) => rank(one) - rank(other));
  };
}

/**
 * Makes Swagger UI show groups, or the hits of a search, instead of the tags.
 * @param {Group[]} groups
 * @param {(phrase: string) => Group[]} search
 * @param {(phrase: string) => Section[]} searchManual
 */
function grouping(groups, search, searchManual) {
  return (/** @type {any} */ system) => {
    const { Im, React } = system;
    const phrase = () => {
      const filter = system.getSystem().layoutSelectors.currentFilter();
      return typeof filter === "string" ? filter.trim() : "";
    };
    const taggedOperations = () => () => {
      const all = system.getSystem().specSelectors.operationsWithRootInherited();
      const byId = new Map(all.toArray().map((/** @type {any} */ one) => [one.getIn(["operation", "operationId"]), one]));
      const shown = (phrase() ? search(phrase()) : groups).map(({ name, description, operations }) => [name, Im.Map({
        tagDetails: Im.Map({ name, description }),
        operations: Im.List(operations.map((id) => byId.get(id)).filter(Boolean)),
      })]);
      return Im.OrderedMap(shown).filter((/** @type {any} */ group) => group.get("operations").size > 0);
    };
    /** @type {(original: any) => (state: any, key: any, isOpen: boolean) => boolean} */
    const isShown = (original) => (_, key, isOpen) =>
      original(key, isOpen || (key[0] === "operations-tag" && (phrase() !== "" || key[1] === groups[0].name)));
    const element = React.createElement;
    const inManual = (/** @type {Section[]} */ found) => element("nav", { "aria-label": "Found in the manual" },
      element("h3", null, `Found in the manual: ${found.length}`, found.length > MAX_SECTIONS && `, of which the first ${MAX_SECTIONS} are`),
      element("ul", null, ...found.slice(0, MAX_SECTIONS).map(({ title, address }) => element("li", null, element("a", { href: address }, title)))));
    const FilterContainer = (/** @type {any} */ { layoutActions }) =>
      element("div", { className: "filter wrapper" }, element("input", {
        type: "search",
        className: "operation-filter-input",
        placeholder: "Search the manual, operations, parameters and fields",
        "aria-label": "Search",
        onChange: (/** @type {any} */ event) => layoutActions.updateFilter(event.target.value),
      }), phrase() && inManual(searchManual(phrase())));
    return {
      components: { FilterContainer },
      statePlugins: { spec: { wrapSelectors: { taggedOperations } }, layout: { wrapSelectors: { isShown } } },
    };
  };
}

/**
 * A description that has only the text of a guide. Links to files that the page does not have become text.
 * @param {Guides} guides
 * @param {string} name
 */
function guideOf(guides, name) {
  // Swagger UI does not format the lines that directly follow a comment.
  const [title, ...lines] = guides[name].replace(/^<!--.*-->$/gm, "").split("\n");
  const text = lines.join("\n").replace(/\[([^\]]+)\]\((?!https?:)([^)]+)\)/g, (_, label, target) => {
    const { pathname, hash } = new URL(target, `file:///${name === "CHANGELOG" ? "" : "docs/"}${name}.md`);
    const other = pathname.replace(/^\/(?:docs\/|(?=CHANGELOG))(.*)\.md$/, "$1");
    return Object.hasOwn(guides, other) ? `[${label}](?guide=${other}${hash})` : label;
  });
  const description = `[API reference and search](./) · [All pages](?guide=README)\n\n${text}`;
  return { openapi: "3.1.0", info: { title: title.slice(2), description }, paths: {} };
}

/** Swagger UI gives a heading no id, and opens every link in a new tab. */
function mendLinks() {
  for (const heading of document.querySelectorAll(".renderedMarkdown :is(h2, h3, h4):not([id])")) {
    heading.id = anchorOf(heading.textContent ?? "");
    if (`#${heading.id}` === decodeURIComponent(location.hash)) heading.scrollIntoView();
  }
  for (const link of document.querySelectorAll('.renderedMarkdown a[target]:not([href^="http"])')) link.removeAttribute("target");
}

window.onload = async () => {
  const address = "{description}";
  /** @type {[any, { groups: Group[], guides: Guides }]} */
  const [spec, { groups, guides }] = await Promise.all([read(address), read("reference.json")]);
  const { SwaggerUIBundle } = /** @type {any} */ (window);
  // Without `validatorUrl`, the page would send the address of this server to a validator on the internet.
  const common = { dom_id: "#swagger-ui", validatorUrl: null };
  document.head.append(Object.assign(document.createElement("style"), { textContent: STYLE }));
  new MutationObserver(mendLinks).observe(document.body, { childList: true, subtree: true });
  const guide = new URLSearchParams(location.search).get("guide") ?? "";
  if (Object.hasOwn(guides, guide)) {
    const plugins = [() => ({ components: { operations: () => null } })];
    SwaggerUIBundle({ ...common, spec: guideOf(guides, guide), plugins });
    return;
  }
  // A link names its operation after a tag, a group or a kind of hit.
  const linked = location.hash.split("/")[2];
  const group = groups.slice(1).find((one) => one.operations.includes(linked));
  if (group) history.replaceState(null, "", `#/${encodeURIComponent(group.name)}/${linked}`);
  const [about, ...conventions] = spec.info.description.split("\n\n");
  spec.info.description = [
    about,
    TOKEN,
    "**The manual:** [How it works](?guide=how-it-works) · [The first panel](?guide=first-panel) · [The API](?guide=api) · " +
      "[Everyday tasks](?guide=everyday-tasks) · [All pages](?guide=README)",
    `To [generate a client](?guide=clients), use [openapi-grouped.json](../openapi-grouped.json). This page shows [openapi.json](${address}).`,
    "<details><summary>Conventions and names</summary>",
    ...conventions,
    "</details>",
  ].join("\n\n");
  // Swagger UI does not show these extensions.
  for (const { operation } of operationsOf(spec)) {
    if (operation["x-core"]) operation.summary += " (core)";
    for (const { source } of operation["x-codeSamples"] ?? []) operation.description += `\n\n~~~sh\n${source}\n~~~`;
  }
  SwaggerUIBundle({
    ...common,
    spec,
    plugins: [grouping(groups, searchOf(spec, groups), manualSearchOf(guides))],
    deepLinking: true,
    displayOperationId: true,
    docExpansion: "none",
    defaultModelsExpandDepth: 0,
    tryItOutEnabled: true,
    persistAuthorization: true,
  });
};
