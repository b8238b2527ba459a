// Writes the types of the API to src/api/schema.d.ts, and each operation's permission to src/api/permissions.ts.
// Usage: generate-client.js URL_OR_FILE_OF_THE_DESCRIPTION
//
// The description declares codes, operations and permissions as strings, so that a new one breaks no client. Here they
// become unions of today's names, so that the compiler finds a wrong one. A later server can still send others.
import { readFile, writeFile } from "node:fs/promises";
import openapiTS, { astToString, COMMENT_HEADER } from "openapi-typescript";

const source = process.argv[2];
if (!source) throw new Error("Name the API description, such as http://127.0.0.1:8080/openapi-grouped.json.");
const text = /^https?:/.test(source) ? await (await fetch(source)).text() : await readFile(source, "utf8");
const description = JSON.parse(text.replaceAll('"x-extensible-enum":', '"enum":'));

const operations = Object.values(description.paths)
  .flatMap((path) => Object.values(path))
  .filter(({ operationId }) => operationId);
const permissions = operations
  .filter((operation) => operation["x-permission"])
  .map((operation) => [operation.operationId, operation["x-permission"]])
  .toSorted(([one], [other]) => (one < other ? -1 : 1));
if (permissions.length === 0)
  throw new Error("The description has no x-permission. Take it from version 2.0 or later.");
const required = permissions.map(([, permission]) => permission);
const { schemas } = description.components;
schemas.Operation = { type: "string", enum: operations.map(({ operationId }) => operationId) };
// No operation requires the last two: they only change a response.
schemas.Permission = {
  type: "string",
  enum: [...new Set([...required, "minutes.privileged.read", "reports.monthly"])],
};

const operation = { $ref: "#/components/schemas/Operation" };
for (const { properties } of Object.values(schemas)) {
  if (properties?.operations) properties.operations.items = operation;
}
schemas.NextStep.properties.operation = { oneOf: [operation, { type: "null" }] };
schemas.OperationForm.properties.operation = operation;
schemas.TaskView.properties.nextOperation = operation;
schemas.UnofferedOperation.properties.operation = operation;
schemas.HeldPermission.properties.permission = { $ref: "#/components/schemas/Permission" };

const types = await openapiTS(description, { defaultNonNullable: false });
await writeFile(new URL("src/api/schema.d.ts", import.meta.url), COMMENT_HEADER + astToString(types));

// The screens need this table at run time. It is committed, so that building them needs no server.
const table = `// The permission that each operation needs. \`npm run client\` generates this file from the API description: do not edit it.
import type { Api } from "./types";

export const PERMISSIONS: Partial<Record<Api["Operation"], Api["Permission"]>> = {
${permissions.map(([id, permission]) => `  ${id}: "${permission}",`).join("\n")}
};
`;
await writeFile(new URL("src/api/permissions.ts", import.meta.url), table);
