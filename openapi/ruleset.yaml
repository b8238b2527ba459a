# The rules of docs/api-design.md that the linter Spectral can check. `./test spec` applies them to openapi/permanence.json.
# The severities `error` and `warn` fail the checks; `info` does not.
# The description of a rule names its sources:
#   GOV GOV.UK API technical and data standards; NHS NHS England API reference guide; MOJ HMPPS and MoJ; ZAL Zalando, with the rule's number;
#   AIP Google AIP; MS Microsoft REST guidelines; OW OWASP API Top 10 2023; ASVS OWASP ASVS 5; RFC numbers.
# Only Spectral's own functions are used, so nothing beside this file is needed.
# An exception is an entry under `overrides` at the end, for one place, with its reason.
extends: ["spectral:oas"]
aliases:
  Operation: ["$.paths[*][get,put,post,delete,patch,query]"]
  Schema: ["$.components.schemas[*]"]
  Prop: ["$.components.schemas..properties[*]"]
  ErrorResponse: ["$.paths[*][get,put,post,delete,patch].responses[?(@property.match(/^([45]|default)/))]"]
  OkResponse: ["$.paths[*][get,put,post,delete,patch].responses[?(@property.match(/^2/))]"]
rules:
  # ---- rules of spectral:oas that are made stricter or turned off
  operation-operationId: error
  operation-operationId-unique: error
  operation-tags: error
  operation-tag-defined: error
  operation-description: error
  operation-success-response: error
  info-contact: error
  info-description: error
  info-license: error
  openapi-tags: error
  tag-description: error
  oas3-api-servers: error
  oas3-unused-component: error
  oas3-valid-media-example: error
  oas3-valid-schema-example: error
  typed-enum: error
  duplicated-entry-in-enum: error
  path-params: error
  path-keys-no-trailing-slash: error
  path-not-include-query: error
  no-script-tags-in-markdown: error
  no-eval-in-markdown: error
  # OpenAPI 3.1 lets a bearer scheme name the roles that it needs, which this older rule rejects.
  oas3-operation-security-defined: off

  # ---- the document
  openapi-is-3-1:
    description: The document is OpenAPI 3.1.x (utoipa's default; the newest that all client generators read).
    severity: error
    given: $
    then: { field: openapi, function: pattern, functionOptions: { match: '^3\.1\.\d+$' } }
  info-version-semver:
    description: info.version is a semantic version (ZAL 116, GOV).
    severity: error
    given: $.info
    then: { field: version, function: pattern, functionOptions: { match: '^\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?$' } }
  server-is-https-or-relative:
    description: Servers are https, relative, or loopback (GOV; NCSC principle 1; OW API8).
    severity: error
    given: $.servers[*]
    then: { field: url, function: pattern, functionOptions: { match: '^(https://|/|http://(localhost|127\.0\.0\.1)(:|/|$))' } }
  security-scheme-is-modern:
    description: Callers authenticate by bearer token, OpenID Connect, OAuth 2 or mutual TLS; never basic, never an API key in a URL (ASVS 10; OW API2).
    severity: error
    given: $.components.securitySchemes[*]
    then:
      - { field: type, function: enumeration, functionOptions: { values: [http, openIdConnect, oauth2, mutualTLS] } }
      - { field: scheme, function: pattern, functionOptions: { match: '^[Bb]earer$' } }
      - { field: description, function: truthy }
  no-nullable-keyword:
    description: nullable is OpenAPI 3.0; 3.1 says type [x, 'null'] or oneOf with null.
    severity: error
    given: $.components.schemas..nullable
    then: { function: falsy }

  # ---- addresses
  path-is-kebab-case:
    description: Path segments are kebab-case, lower case (ZAL 129; paths-kebab-case).
    severity: error
    given: $.paths
    then: { field: '@key', function: pattern, functionOptions: { match: '^(/([a-z0-9.]+(-[a-z0-9.]+)*|\{[^{}]+\}|[a-z0-9]+(-[a-z0-9]+)*:[a-z][a-z-]*))+$|^/$' } }
  path-has-major-version:
    description: Paths begin with /v{major}, but for health, readiness, metrics, the document itself and .well-known (GOV; NHS; MOJ).
    severity: error
    given: $.paths
    then: { field: '@key', function: pattern, functionOptions: { match: '^/(v\d+(/|$)|health|healthz|livez|readyz|ready|live|metrics|version|openapi|api-docs|docs|\.well-known)' } }
  path-parameter-is-camel-case:
    description: Path parameters are camelCase.
    severity: error
    given: $.paths
    then: { field: '@key', function: pattern, functionOptions: { notMatch: '\{(?![a-z][A-Za-z0-9]*\})' } }
  path-has-no-verb:
    description: A path names things; the method is the verb (ZAL 141, GOV, MOJ). A state change that is no CRUD is a noun too (/decisions, /withdrawals).
    severity: warn
    given: $.paths
    then: { field: '@key', function: pattern, functionOptions: { notMatch: '/(get|fetch|list|create|add|make|update|edit|modify|delete|remove|do|process|execute|run|perform)(-[a-z-]+)?(/|$)' } }
  path-is-not-deep:
    description: At most three levels of resource below the council in a path (ZAL 147).
    severity: warn
    given: $.paths
    then: { field: '@key', function: pattern, functionOptions: { notMatch: '(\{[^}]+\}.*){5,}' } }
  no-personal-data-in-url:
    description: Nothing that tells who a child is goes into a URL - URLs are logged, kept in histories and sent on as referrers (NCSC; ICO; ASVS 14.2.1). Search with POST.
    severity: error
    given:
      - "$.paths[*][parameters][?(@.in=='query' || @.in=='path')]"
      - "$.paths[*][*][parameters][?(@.in=='query' || @.in=='path')]"
      - "$.components.parameters[?(@.in=='query' || @.in=='path')]"
    then: { field: name, function: pattern, functionOptions: { notMatch: '/(name$|^dob$|birth|nhs_?number|^upn$|uln$|nino|nationalInsurance|post_?code|address|email|phone|mobile|ethnic|religio|diagnos)/i' } }
  no-secret-in-url:
    description: Tokens and keys never travel in a query string (RFC 9700; ASVS 14.2.1; OW API2).
    severity: error
    given:
      - "$.paths[*][*][parameters][?(@.in=='query')]"
      - "$.components.parameters[?(@.in=='query')]"
    then: { field: name, function: pattern, functionOptions: { notMatch: '/(token|secret|password|passwd|api_?key|^key$|^sig$|signature|session|jwt)/i' } }

  # ---- operations
  operation-id-is-camel-case:
    description: operationId is camelCase - it becomes the method's name in every generated client.
    severity: error
    given: "#Operation"
    then: { field: operationId, function: pattern, functionOptions: { match: '^[a-z][A-Za-z0-9]{2,63}$' } }
  operation-has-summary:
    description: Every operation has a short summary with no full stop.
    severity: error
    given: "#Operation"
    then:
      - { field: summary, function: truthy }
      - { field: summary, function: length, functionOptions: { max: 80 } }
      - { field: summary, function: pattern, functionOptions: { notMatch: '\.$' } }
  operation-description-says-something:
    description: Every operation's description is at least 40 characters, so that it says more than its summary.
    severity: error
    given: "#Operation"
    then: { field: description, function: length, functionOptions: { min: 40 } }
  operation-has-one-tag:
    description: Every operation has just one tag, so that a generated client puts it in one place.
    severity: error
    given: "#Operation"
    then: { field: tags, function: length, functionOptions: { min: 1, max: 1 } }
  operation-says-its-security:
    description: Every operation says its security itself; public ones say security [] (OW API5, API2).
    severity: error
    given: "#Operation"
    then: { field: security, function: defined }
  operation-names-its-permission:
    description: An operation that needs a token has the code of its permission in x-permission, for front ends.
    severity: error
    given: "$.paths[*][?(@ && @.security && @.security.length > 0)]"
    then:
      - { field: x-permission, function: truthy }
      - { field: x-permission, function: pattern, functionOptions: { match: '^[a-z_]+\.[a-z_]+$' } }
  operation-names-its-scope:
    description: A security requirement names the role or scope it needs (OAS 3.1 allows it for any scheme; ZAL 105; ASVS 8.1.1).
    severity: warn
    given: "$.paths[*][get,put,post,delete,patch].security[*][*]"
    then: { function: length, functionOptions: { min: 1 } }
  get-has-no-body:
    description: GET and DELETE carry no body (RFC 9110).
    severity: error
    given: "$.paths[*][get,delete]"
    then: { field: requestBody, function: undefined }
  delete-answers-204-or-202:
    description: DELETE answers 204, or 202 when it is not yet done.
    severity: warn
    given: "$.paths[*].delete.responses"
    then: { function: schema, functionOptions: { schema: { anyOf: [ { required: ['204'] }, { required: ['202'] }, { required: ['200'] } ] } } }
  patch-is-merge-patch:
    description: PATCH takes application/merge-patch+json (RFC 7396) or json-patch+json (RFC 6902), so that what null and absent mean is settled.
    severity: error
    given: "$.paths[*].patch.requestBody.content"
    then: { field: '@key', function: enumeration, functionOptions: { values: [application/merge-patch+json, application/json-patch+json] } }

  # ---- responses
  secured-operation-answers-401-403:
    description: A secured operation documents 401 and 403 (OW API2, API5; NHS error codes).
    severity: error
    given: "$.paths[*][?(@ && @.operationId && (!@.security || @.security.length > 0))].responses"
    then: { function: schema, functionOptions: { schema: { type: object, required: ['401', '403'] } } }
  operation-answers-429-and-5xx:
    description: Every operation documents 429 and a 500 or default (OW API4; ZAL 151, 153).
    severity: error
    given: "#Operation.responses"
    then: { function: schema, functionOptions: { schema: { type: object, required: ['429'], anyOf: [ { required: ['500'] }, { required: [5XX] }, { required: [default] } ] } } }
  item-operation-answers-404:
    description: An operation on one thing documents 404.
    severity: error
    given: "$.paths[?(@property.match(/\\{/))][get,put,post,delete,patch].responses"
    then: { function: schema, functionOptions: { schema: { type: object, required: ['404'] } } }
  body-operation-answers-400-415-422:
    description: An operation that takes a body documents 400 (cannot be read), 413, 415 and 422 (read but not valid).
    severity: error
    given: "$.paths[*][?(@ && @.requestBody)].responses"
    then: { function: schema, functionOptions: { schema: { type: object, required: ['400', '413', '415', '422'] } } }
  parameter-operation-answers-400:
    description: An operation with parameters documents 400.
    severity: error
    given: "$.paths[*][?(@ && @.parameters && @.parameters.length > 0)].responses"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: ['400'] }, { required: ['422'] } ] } } }
  error-is-problem-json:
    description: Every 4xx and 5xx answer is application/problem+json and nothing else (RFC 9457; ZAL 176).
    severity: error
    given: "#ErrorResponse"
    then:
      function: schema
      functionOptions:
        schema: { type: object, required: [content], properties: { content: { type: object, required: [application/problem+json], maxProperties: 1 } } }
  error-schema-is-named:
    description: Every problem has a schema with the members of RFC 9457 and a stable code and request identifier.
    severity: error
    given: "#ErrorResponse.content['application/problem+json'].schema"
    then:
      function: schema
      functionOptions:
        schema:
          anyOf:
            - { type: object, required: [properties], properties: { properties: { type: object, required: [type, title, status, detail], anyOf: [ { required: [code] }, { required: [errorCode] } ] } } }
            - { type: object, required: [allOf] }
            - { type: object, required: [oneOf] }
  error-has-example:
    description: Every problem answer has an example.
    severity: warn
    given: "#ErrorResponse.content[*]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [example] }, { required: [examples] } ] } } }
  unauthorized-has-challenge:
    description: 401 documents WWW-Authenticate (RFC 9110 15.5.2; RFC 6750).
    severity: warn
    given: "$.paths[*][get,put,post,delete,patch].responses['401']"
    then: { field: headers, function: schema, functionOptions: { schema: { type: object, required: [WWW-Authenticate] } } }
  too-many-requests-says-when:
    description: 429 documents Retry-After (RFC 9110 10.2.3; ZAL 153).
    severity: error
    given: "$.paths[*][get,put,post,delete,patch].responses['429']"
    then: { field: headers, function: schema, functionOptions: { schema: { type: object, required: [Retry-After] } } }
  created-has-location:
    description: 201 documents Location (RFC 9110 15.3.2).
    severity: error
    given: "$.paths[*].post.responses['201']"
    then: { field: headers, function: schema, functionOptions: { schema: { type: object, required: [Location] } } }
  answer-has-example:
    description: Every JSON answer with 2xx and every JSON request body has an example (GOV; NHS; AIP-192).
    severity: error
    given:
      - "#OkResponse.content[?(@property.match(/json/))]"
      - "$.paths[*][*].requestBody.content[?(@property.match(/json/))]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [example] }, { required: [examples] } ] } } }
  top-level-is-an-object:
    description: A JSON answer or body is an object at its top, so that it can grow (ZAL 110).
    severity: error
    given:
      - "#OkResponse.content[?(@property.match(/json$/))].schema"
      - "$.paths[*][*].requestBody.content['application/json'].schema"
    then: { field: type, function: pattern, functionOptions: { notMatch: '^(array|string|integer|number|boolean)$' } }

  # ---- conditional requests and retries
  change-needs-if-match:
    description: PUT, PATCH and DELETE of one thing take If-Match and document 412 and 428 (RFC 9110 13; RFC 6585; ZAL 182).
    severity: warn
    given: "$.paths[?(@property.match(/\\}$/))][put,patch,delete]"
    then:
      - { field: parameters, function: schema, functionOptions: { schema: { type: array, contains: { type: object, properties: { name: { const: If-Match } }, required: [name] } } } }
      - { field: responses, function: schema, functionOptions: { schema: { type: object, required: ['412', '428'] } } }
  get-one-has-etag:
    description: GET of one thing documents ETag (RFC 9110 8.8.3; ZAL 182).
    severity: warn
    given: "$.paths[?(@property.match(/\\}$/))].get.responses['200']"
    then: { field: headers, function: schema, functionOptions: { schema: { type: object, required: [ETag] } } }
  create-takes-idempotency-key:
    description: A POST that answers 201 takes Idempotency-Key (draft-ietf-httpapi-idempotency-key-header-07; ZAL 230).
    severity: warn
    given: "$.paths[*].post[?(@property === 'responses' && @ && @['201'])]^"
    then: { field: parameters, function: schema, functionOptions: { schema: { type: array, contains: { type: object, properties: { name: { const: Idempotency-Key } }, required: [name] } } } }

  # ---- pages
  page-parameters-are-cursor-and-limit:
    description: Paging is by cursor and limit; no page, offset, skip or size (ZAL 160; AIP-158; MOJ cursor).
    severity: error
    given:
      - "$.paths[*][*].parameters[?(@.in=='query')]"
      - "$.components.parameters[?(@.in=='query')]"
    then: { field: name, function: pattern, functionOptions: { notMatch: '/^(page|pageNumber|page_number|pageNo|offset|skip|start|from|size|pageSize|page_size|perPage|per_page|count|top|maxResults|max_results|pageToken|page_token|after|before|nextToken)$/' } }
  limit-is-bounded:
    description: limit is a whole number with a minimum, a maximum and a default (OW API4).
    severity: error
    given: "$.paths[*][*].parameters[?(@.in=='query' && @.name=='limit')].schema"
    then: { function: schema, functionOptions: { schema: { type: object, required: [minimum, maximum, default], properties: { type: { const: integer } } } } }
  limit-comes-with-cursor:
    description: An operation that takes limit takes cursor too.
    severity: error
    given: "$.paths[*][*].parameters[?(@.in=='query' && @.name=='limit')]^"
    then: { function: schema, functionOptions: { schema: { type: array, contains: { type: object, properties: { name: { const: cursor } }, required: [name] } } } }
  page-schema-is-items-and-next-cursor:
    description: A page has items and nextCursor; nextCursor is null on the last page (ZAL 248).
    severity: error
    given: "$.components.schemas[?(@property.match(/(Page|List)$/))]"
    then: { field: properties, function: schema, functionOptions: { schema: { type: object, required: [items, nextCursor] } } }
  array-answer-is-paged:
    description: A schema with items and no nextCursor is a list that cannot be paged (ZAL 159; OW API4).
    severity: warn
    given: "$.components.schemas[?(@ && @.properties && @.properties.items && !@.properties.nextCursor)]"
    then: { function: falsy }

  # ---- parameters
  query-parameter-is-camel-case:
    description: Query parameters are camelCase, as JSON members are.
    severity: error
    given:
      - "$.paths[*][*].parameters[?(@.in=='query' || @.in=='path')]"
      - "$.components.parameters[?(@.in=='query' || @.in=='path')]"
    then: { field: name, function: pattern, functionOptions: { match: '^[a-z][A-Za-z0-9]*$' } }
  header-parameter-is-hyphenated:
    description: Header names are Hyphenated-Pascal-Case (ZAL 132); no new X- names (RFC 6648) but X-Request-ID and X-Correlation-ID (NHS).
    severity: error
    given:
      - "$.paths[*][*].parameters[?(@.in=='header')]"
      - "$.components.parameters[?(@.in=='header')]"
    then: { field: name, function: pattern, functionOptions: { match: '^(?!X-)([A-Z][A-Za-z0-9]*)(-[A-Z][A-Za-z0-9]*)*$|^X-(Request|Correlation)-I[Dd]$|^traceparent$|^tracestate$|^webhook-(id|timestamp|signature)$' } }
  parameter-is-described:
    description: Every parameter has a description.
    severity: error
    given:
      - "$.paths[*].parameters[*]"
      - "$.paths[*][*].parameters[*]"
      - "$.components.parameters[*]"
    then: { field: description, function: truthy }
  parameter-has-example:
    description: Every parameter has an example.
    severity: warn
    given:
      - "$.paths[*].parameters[*]"
      - "$.paths[*][*].parameters[*]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [example] }, { required: [examples] }, { required: [schema], properties: { schema: { type: object, anyOf: [ { required: [example] }, { required: [examples] }, { required: [enum] }, { required: [default] } ] } } } ] } } }

  # ---- schemas
  body-schema-is-named:
    description: Bodies and answers refer to a named schema; an anonymous one becomes InlineResponse200 in a generated client.
    severity: error
    resolved: false
    given:
      - "$.paths[*][*].responses[*].content[?(@property.match(/json/))].schema"
      - "$.paths[*][*].requestBody.content[?(@property.match(/json/))].schema"
      - "$.components.responses[*].content[?(@property.match(/json/))].schema"
      - "$.components.requestBodies[*].content[?(@property.match(/json/))].schema"
    then: { function: schema, functionOptions: { schema: { type: object, required: [$ref] } } }
  no-anonymous-object:
    description: An object inside a schema is a named schema of its own (utoipa - a generic page inlines its items; give each page a type of its own).
    severity: error
    resolved: false
    given:
      - "$.components.schemas..properties[?(@ && @.type == 'object' && @.properties)]"
      - "$.components.schemas..items[?(@property === 'properties')]^"
      - "$.components.schemas..oneOf[?(@ && @.type == 'object' && @.properties)]"
      - "$.components.schemas..anyOf[?(@ && @.type == 'object' && @.properties)]"
    then: { function: falsy }
  union-has-discriminator:
    description: A oneOf of two or more objects has a discriminator, so that C# and TypeScript clients can tell them apart.
    severity: warn
    resolved: false
    given: "$.components.schemas[?(@ && @.oneOf && @.oneOf.length > 1)]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [discriminator] }, { properties: { oneOf: { type: array, contains: { type: object, required: [type], properties: { type: { not: { const: object } } } } } } } ] } } }
  schema-name-is-pascal-case:
    description: Schema names are PascalCase with no underscore (utoipa's Page_Case is not).
    severity: error
    given: $.components.schemas
    then: { field: '@key', function: pattern, functionOptions: { match: '^[A-Z][A-Za-z0-9]*$' } }
  schema-is-described:
    description: Every named schema has a description.
    severity: error
    given: "#Schema"
    then: { field: description, function: truthy }
  property-is-described:
    description: Every property has a description, or is a reference to a schema that has one.
    severity: warn
    given: "$.components.schemas[*].properties[*]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [description] }, { required: [$ref] } ] } } }
  property-is-camel-case:
    description: JSON members are camelCase (MS; NHS/FHIR; C# and TypeScript clients need no mapping). JSON-LD style _links, _meta allowed.
    severity: error
    given: "$.components.schemas..properties"
    then: { field: '@key', function: pattern, functionOptions: { match: '^_?[a-z][A-Za-z0-9]*$' } }
  enum-is-snake-case:
    description: Codes are snake_case, as serde and the policies' code lists write them; a statutory code stays as the statute has it (SSDA903 E1, U4, 1A). One case throughout is what counts (ZAL 240, AIP-126 and MOJ chose UPPER_SNAKE_CASE).
    severity: warn
    given: "$.components.schemas..enum[*]"
    then: { function: pattern, functionOptions: { match: '^[a-z0-9]+(_[a-z0-9]+)*$|^[A-Z0-9]{1,4}$' } }
  enum-is-named:
    description: An enum is a named schema, so that every client has one type for it.
    severity: warn
    resolved: false
    given: "$.components.schemas..properties[?(@ && @.enum && @.enum.length > 1)]"
    then: { function: falsy }
  enum-says-what-its-values-mean:
    description: A named enum's description names each value, or x-enum-descriptions does (GOV; NHS).
    severity: error
    given: "$.components.schemas[?(@ && @.enum && @.enum.length > 1 && !@['x-enum-descriptions'] && !@['x-enumDescriptions'])]"
    then: { field: description, function: pattern, functionOptions: { match: "- `" } }
  timestamp-is-date-time:
    description: Members named ...At are RFC 3339 date-times (GOV ISO 8601; ZAL 169, 235).
    severity: error
    given: "$.components.schemas..properties[?(@property.match(/[a-z]At$/))]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [format], properties: { format: { const: date-time } } }, { required: [oneOf] }, { required: [anyOf] } ] } } }
  day-is-date:
    description: Members named ...On, ...Date or date... are RFC 3339 full-dates.
    severity: error
    given: "$.components.schemas..properties[?(@property.match(/([a-z]On|[a-z]Date|^date([A-Z].*)?|^dob|[a-z]DateOfBirth)$/))]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [format], properties: { format: { enum: [date, date-time] } } }, { required: [oneOf] }, { required: [anyOf] }, { required: [type], properties: { type: { const: boolean } } } ] } } }
  identifier-is-uuid:
    description: Members and parameters named id or ...Id are UUIDs; another system's identifier has a pattern or maxLength and says whose it is (ASVS 8 - not guessable).
    severity: error
    given:
      - "$.components.schemas..properties[?(@property.match(/(^id|[a-z]Id)$/))]"
      - "$.paths[*][*].parameters[?(@.in=='path' && @.name.match(/(^id|[a-z]Id)$/))].schema"
      - "$.paths[*].parameters[?(@.in=='path' && @.name.match(/(^id|[a-z]Id)$/))].schema"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [format], properties: { format: { const: uuid } } }, { required: [pattern] }, { required: [maxLength] }, { required: [oneOf] } ] } } }
  address-is-uri:
    description: Members named ...Url, ...Uri or href have the format uri or uri-reference.
    severity: error
    given: "$.components.schemas..properties[?(@property.match(/(^url|^uri|^href|[a-z](Url|Uri|Href))$/))]"
    then: { function: schema, functionOptions: { schema: { type: object, required: [format], properties: { format: { enum: [uri, uri-reference, uri-template, iri] } } } } }
  number-has-format:
    description: Integers and numbers say their format, so that clients choose int or long (ZAL 171).
    severity: error
    given: "$.components.schemas..properties[?(@ && (@.type == 'integer' || @.type == 'number'))]"
    then: { function: schema, functionOptions: { schema: { type: object, required: [format], properties: { format: { enum: [int32, int64, float, double, decimal] } } } } }
  boolean-is-not-null:
    description: A boolean is true or false; a third state is an enum (ZAL 122).
    severity: error
    given: "$.components.schemas..properties[*]"
    then: { function: schema, functionOptions: { schema: { type: object, not: { required: [type], properties: { type: { type: array, contains: { const: boolean } } } } } } }
  string-is-bounded:
    description: Strings have maxLength, format, enum, const or pattern (OW API4).
    severity: warn
    given:
      - "$.components.schemas..properties[?(@ && (@.type == 'string' || (@.type && @.type[0] == 'string')))]"
      - "$.paths[*][*].parameters[*].schema[?(@property === 'type' && @ === 'string')]^"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [maxLength] }, { required: [format] }, { required: [enum] }, { required: [const] } ] } } }
  array-is-bounded:
    description: Arrays have maxItems (OW API4).
    severity: warn
    given: "$.components.schemas..properties[?(@ && @.type == 'array')]"
    then: { field: maxItems, function: defined }
  request-refuses-unknown-members:
    description: What is written refuses members it does not know (additionalProperties false; serde deny_unknown_fields) so that a typing slip or a mass assignment is seen (OW API3).
    severity: warn
    given: "$.components.schemas[?(@property.match(/(Create|Update|Patch|Request|Command|Input)$/) && @ && @.type == 'object')]"
    then: { function: schema, functionOptions: { schema: { type: object, anyOf: [ { required: [additionalProperties], properties: { additionalProperties: { const: false } } }, { required: [unevaluatedProperties], properties: { unevaluatedProperties: { const: false } } } ] } } }
  no-password-member:
    description: No answer carries a password or client secret (ASVS 14; OW API3). One-time secrets are shown once at creation and marked x-shown-once.
    severity: error
    given: "$.components.schemas..properties[?(@property.match(/(password|passwd|clientSecret|privateKey)/i) && @ && !@.writeOnly && !@['x-shown-once'])]"
    then: { function: falsy }

overrides:
  # This example contains the schema of a fact, which the rule mistakes for a schema of the API description.
  - files: ["permanence.json#/paths/~1v1~1councils~1%7Bcouncil%7D~1facts/get/responses/200/content/application~1json/example"]
    rules:
      array-items: off
