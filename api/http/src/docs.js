// The page with the API description: its search finds operations by name, path and summary, not only by tag.
// @ts-check

/**
 * @param {any} tags The operations of each tag, as an Immutable map.
 * @param {string} phrase What the reader typed.
 */
function search(tags, phrase) {
  const wanted = phrase.trim().toLowerCase();
  /** @param {string | undefined} text */
  const has = (text) => Boolean(text) && String(text).toLowerCase().includes(wanted);
  /** @param {any} one */
  const fits = (one) =>
    has(one.get("path")) || has(one.getIn(["operation", "operationId"])) || has(one.getIn(["operation", "summary"]));
  return tags
    .map((/** @type {any} */ tag, /** @type {string} */ name) =>
      has(name) ? tag : tag.update("operations", (/** @type {any} */ all) => all.filter(fits)))
    .filter((/** @type {any} */ tag) => tag.get("operations").size > 0);
}

window.onload = () => {
  const { SwaggerUIBundle, SwaggerUIStandalonePreset } = /** @type {any} */ (window);
  SwaggerUIBundle({
    url: "{description}",
    dom_id: "#swagger-ui",
    deepLinking: true,
    presets: [SwaggerUIBundle.presets.apis, SwaggerUIStandalonePreset],
    plugins: [SwaggerUIBundle.plugins.DownloadUrl, () => ({ fn: { opsFilter: search } })],
    layout: "StandaloneLayout",
    // The page would send the address of this server to a validator on the internet.
    validatorUrl: null,
    filter: true,
    displayOperationId: true,
    docExpansion: "none",
    tryItOutEnabled: true,
    persistAuthorization: true,
  });
};
