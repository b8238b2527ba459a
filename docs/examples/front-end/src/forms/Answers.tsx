import type { ReactNode } from "react";
import { Summary } from "../components/Summary";
import { day, inWords, moment } from "../format";
import { choiceOf, fieldsOf, isBlank, partOf, type Schema, titleOf, type Values } from "./schema";

/** Shows the answers of a form as read-only text. */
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
  const asDate = schema?.format === "date" ? day : schema?.format === "date-time" && moment;
  return (
    <span className="typed">
      {asDate && !Number.isNaN(Date.parse(written)) ? asDate(written) : (choiceOf(schema, value) ?? written)}
    </span>
  );
}
