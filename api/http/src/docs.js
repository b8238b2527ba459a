// The API reference: Swagger UI with groups in the order of the work, a search of all texts, and the guides.
// @ts-check

/** @typedef {{ name: string, description: string, operations: string[] }} Group */
/** @typedef {Record<string, string>} Guides The Markdown of each guide, by its name. */

// Swagger UI shows code in bold purple, and breaks its lines within words.
const STYLE = `
  #swagger-ui .renderedMarkdown code { color: #1f2328; font-size: 13px; font-weight: 400; padding: 1px 4px; }
  #swagger-ui .renderedMarkdown pre { background: #eff1f3; overflow-x: auto; padding: 12px; white-space: pre; }
  #swagger-ui .renderedMarkdown pre code { background: none; line-height: 1.5; padding: 0; }
  #swagger-ui .renderedMarkdown p { word-break: normal; }`;

const TOKEN = "**Get a token:** `permanence demo` prints a line `export TOKEN=…`. Paste it into your shell for the `curl` samples, " +
  "or paste the token under **Authorize** to send requests from this page. For another server in development mode, run " +
  "`permanence token --council CODE --role ROLE`. In production, tokens come from [your identity provider](?guide=deployment).";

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
 * Makes Swagger UI show groups, or the hits of a search, instead of the tags.
 * @param {Group[]} groups
 * @param {(phrase: string) => Group[]} search
 */
function grouping(groups, search) {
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
    const FilterContainer = (/** @type {any} */ { layoutActions }) =>
      React.createElement("div", { className: "filter wrapper" }, React.createElement("input", {
        type: "search",
        className: "operation-filter-input",
        placeholder: "Search operations, descriptions, parameters and fields",
        "aria-label": "Search",
        onChange: (/** @type {any} */ event) => layoutActions.updateFilter(event.target.value),
      }));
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
  const [title, ...lines] = guides[name].split("\n");
  const text = lines.join("\n").replace(/\[([^\]]+)\]\((?!https?:)([^)]+)\)/g, (_, label, target) => {
    const other = new URL(target, `file:///${name}`).pathname.slice(1).replace(/\.md$/, "");
    return Object.hasOwn(guides, other) ? `[${label}](?guide=${other})` : label;
  });
  return { openapi: "3.1.0", info: { title: title.slice(2), description: `[API reference](./)\n\n${text}` }, paths: {} };
}

window.onload = async () => {
  const address = "{description}";
  /** @type {[any, { groups: Group[], guides: Guides, moved: Record<string, string> }]} */
  const [spec, { groups, guides, moved }] = await Promise.all([read(address), read("reference.json")]);
  const { SwaggerUIBundle } = /** @type {any} */ (window);
  // Without `validatorUrl`, the page would send the address of this server to a validator on the internet.
  const common = { dom_id: "#swagger-ui", validatorUrl: null };
  document.head.append(Object.assign(document.createElement("style"), { textContent: STYLE }));
  const asked = new URLSearchParams(location.search).get("guide") ?? "";
  const guide = Object.hasOwn(moved, asked) ? moved[asked] : asked;
  if (Object.hasOwn(guides, guide)) {
    const plugins = [() => ({ components: { operations: () => null } })];
    SwaggerUIBundle({ ...common, spec: guideOf(guides, guide), plugins });
    return;
  }
  // A link names its operation after a tag, a group or a kind of hit.
  const linked = location.hash.split("/")[2];
  const group = groups.slice(1).find((one) => one.operations.includes(linked));
  if (group) history.replaceState(null, "", `#/${encodeURIComponent(group.name)}/${linked}`);
  const links = Object.entries(guides).map(([name, text]) => `[${text.split("\n", 1)[0].slice(2)}](?guide=${name})`);
  const [about, ...conventions] = spec.info.description.split("\n\n");
  spec.info.description = [
    about,
    TOKEN,
    `**Guides:** ${links.join(" · ")}`,
    `To generate a client, use [openapi.json](${address}), or [openapi-core.json](../openapi-core.json) for only the core operations.`,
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
    plugins: [grouping(groups, searchOf(spec, groups))],
    deepLinking: true,
    displayOperationId: true,
    docExpansion: "none",
    defaultModelsExpandDepth: 0,
    tryItOutEnabled: true,
    persistAuthorization: true,
  });
};
