/* The coded rule of anytown.yaml. It searches the request as text to stay short: use a JSON library for a real rule. */
#define _GNU_SOURCE
#include <string.h>

#include "permanence_plugin.h"

/* The file that `permanence rulebook build` wrote, as a string. */
__asm__(".pushsection .rodata\nrulebook: .incbin \"anytown.rulebook.json\"\n.byte 0\n.popsection");
extern const char rulebook[] __attribute__((visibility("hidden")));

/* The rule reads nothing from its rulebook, so it accepts any. */
static const char MANIFEST[] = "{\"id\":\"anytown-in-c\",\"version\":\"1.0.0\",\"wire\":1,"
                               "\"operations\":{\"rulebook\":1,\"coded\":1},\"accepts\":[\"rulebook\"]}";
static const char FITS[] = "{\"answer\":{\"clauses\":[],\"results\":{},\"findings\":[]}}";
static const char FLAGGED[] = "{\"answer\":{\"clauses\":[],\"results\":{},\"findings\":[{\"code\":\"in_recess\","
                              "\"effect\":\"flag\",\"severity\":\"warning\",\"certainty\":\"certain\",\"clauses\":[],"
                              "\"message\":\"The panel does not sit in August.\"}]}}";

static int32_t put(const pmn_sink *sink, const char *text) {
  return sink->write(sink->ctx, (const uint8_t *)text, strlen(text)) < 0 ? PMN_OUTPUT_LIMIT : PMN_OK;
}

/* What follows a word, or NULL. */
static const uint8_t *after(const uint8_t *from, const uint8_t *end, const char *word) {
  const uint8_t *found = memmem(from, (size_t)(end - from), word, strlen(word));
  return found ? found + strlen(word) : NULL;
}

static int32_t coded(pmn_bytes request, const pmn_sink *reply) {
  if (request.len == 0) return PMN_BAD_REQUEST;
  const uint8_t *end = request.ptr + request.len;
  if (!after(request.ptr, end, "\"rule\":\"in_recess\"")) return PMN_BAD_REQUEST;
  if (put(reply, "{\"replies\":[")) return PMN_OUTPUT_LIMIT;
  for (const uint8_t *question = after(request.ptr, end, "\"asOf\":"), *next; question; question = next) {
    next = after(question, end, "\"asOf\":");
    const uint8_t *day = after(question, next ? next : end, "\"panelDate\":\"");
    int is_august = day && end - day >= 10 && memcmp(day + 4, "-08-", 4) == 0;
    if (put(reply, is_august ? FLAGGED : FITS) || (next && put(reply, ","))) return PMN_OUTPUT_LIMIT;
  }
  return put(reply, "]}");
}

static int32_t create(const pmn_host_v1 *host, pmn_bytes config, const pmn_sink *err, void **instance) {
  *instance = NULL;
  return PMN_OK;
}

static void destroy(void *instance) {}

static int32_t call(void *instance, uint32_t operation, pmn_bytes request, const pmn_sink *reply) {
  if (operation == PMN_OP_RULEBOOK) return put(reply, rulebook);
  return operation == PMN_OP_CODED ? coded(request, reply) : PMN_UNSUPPORTED;
}

const pmn_plugin_v1 *permanence_plugin_entry_v1(void) {
  static const pmn_plugin_v1 plugin = {
      .magic = PMN_MAGIC_V1,
      .struct_size = sizeof(pmn_plugin_v1),
      .abi_major = PMN_ABI_MAJOR,
      .abi_minor = PMN_ABI_MINOR,
      .manifest = {(const uint8_t *)MANIFEST, sizeof(MANIFEST) - 1},
      .create = create,
      .destroy = destroy,
      .call = call,
  };
  return &plugin;
}
