import type { ReactNode } from "react";
import { Summary } from "../components/Summary";
import { day, inWords } from "../format";
import { choiceOf, fieldsOf, isBlank, partOf, type Schema, titleOf, type Values } from "./schema";

/** The answers of a form, to read. */
export function Answers({ schema, value }: { schema: Schema | undefined; value: unknown }): ReactNode {
  if (Array.isArray(value)) {
    return value.map((item, index) => (
      <div key={index}>
        <Answers schema={partOf(schema, "")} value={item} />
      </div>
    ));
  }
  if (typeof value === "object" && value !== null) {
    const values = value as Values;
    const fields = Object.entries(fieldsOf(schema)).filter(
      ([name, field]) => !field.readOnly && !isBlank(values[name]),
    );
    return (
      <Summary
        rows={fields.map(([name, field]) => [
          titleOf(field) || inWords(name),
          <Answers key={name} schema={field} value={values[name]} />,
        ])}
      />
    );
  }
  if (typeof value === "boolean") return value ? "Yes" : "No";
  const written = String(value ?? "None");
  return (
    <span className="typed">
      {schema?.format === "date" && !Number.isNaN(Date.parse(written))
        ? day(written)
        : (choiceOf(schema, value) ?? written)}
    </span>
  );
}
