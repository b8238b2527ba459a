// The controls of react-jsonschema-form, in the design system's markup.
import { type BaseInputTemplateProps, type EnumOptionsType, getInputProps, type WidgetProps } from "@rjsf/utils";
import { type ChangeEvent, type ReactElement, type ReactNode, use } from "react";
import { inWords } from "../format";
import { FormErrors } from "./errors";
import { Field } from "./Field";
import { choiceOf, titleOf } from "./schema";

const MAX_RADIOS = 5;
const MAX_LINE_LENGTH = 500;
/** In characters, by the type of the input. */
const WIDTHS: Record<string, number> = { date: 10, time: 10, number: 10, "datetime-local": 20 };

/** The attributes that tie a control to its hint and its error. */
function useControl({ id, required }: WidgetProps, className: string): Record<string, string | boolean | undefined> {
  const isWrong = use(FormErrors).some((error) => error.id === id);
  return {
    id,
    className: isWrong ? `${className} ${className.split(" ")[0]}--error` : className,
    "aria-describedby": `${id}-notes`,
    "aria-invalid": isWrong,
    "aria-required": required,
  };
}

export function Input(props: BaseInputTemplateProps): ReactElement {
  const { id, schema, value, options, readonly, onChange } = props;
  const attributes = getInputProps(schema, props.type, options);
  const isLong = attributes.type === "text" && (schema.maxLength ?? 0) > MAX_LINE_LENGTH;
  const width = WIDTHS[attributes.type];
  const control = {
    ...useControl(props, isLong ? "govuk-textarea" : `govuk-input${width ? ` govuk-input--width-${width}` : ""}`),
    value: value ?? "",
    readOnly: readonly,
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => onChange(event.target.value || undefined),
  };
  const examples = Array.isArray(schema.examples) ? schema.examples.map(String) : undefined;
  return (
    <Field {...props}>
      {/* Some browsers send the text to a third party to check its spelling. */}
      {isLong && <textarea {...control} rows={options.rows ?? 4} spellCheck={false} />}
      {!isLong && (
        <input
          {...control}
          type={attributes.type}
          step={attributes.step}
          min={attributes.min}
          max={attributes.max}
          pattern={schema.pattern}
          spellCheck={false}
          list={examples && `${id}-examples`}
        />
      )}
      {examples && (
        <datalist id={`${id}-examples`}>
          {examples.map((example) => (
            <option key={example}>{example}</option>
          ))}
        </datalist>
      )}
    </Field>
  );
}

/** The API's times have no seconds. */
export function Time(props: WidgetProps): ReactElement {
  return <Input {...props} type="time" />;
}

export function Select(props: WidgetProps): ReactElement {
  const { schema, value, multiple, required, readonly, onChange } = props;
  const choices = (props.options.enumOptions ?? []).map((choice) => ({ ...choice, label: inWords(choice.label) }));
  const control = useControl(props, "govuk-select");
  if (readonly)
    return (
      <p>
        {titleOf(schema)}: <strong>{choiceOf(schema, schema.default ?? value)}</strong>
      </p>
    );
  const headings = [...new Set(choices.map((choice) => schema.format === "menu" && choice.schema?.description))];
  if (multiple || (required && choices.length <= MAX_RADIOS && !headings[0]))
    return <Boxes {...props} choices={choices} />;
  const options = (heading?: string): ReactNode =>
    choices.map(
      (choice, index) =>
        (!heading || choice.schema?.description === heading) && (
          <option key={index} value={index}>
            {choice.label}
          </option>
        ),
    );
  return (
    <Field {...props}>
      <select
        {...control}
        value={choices.findIndex((choice) => choice.value === value)}
        onChange={(event) => onChange(choices[Number(event.target.value)]?.value)}
      >
        <option value={-1}>{required ? "Choose" : "None chosen"}</option>
        {headings.map((heading) =>
          heading ? (
            <optgroup key={heading} label={heading}>
              {options(heading)}
            </optgroup>
          ) : (
            options()
          ),
        )}
      </select>
    </Field>
  );
}

/** An empty tick box would answer "no" for the user, so a question without a default has "Yes" and "No". */
export function YesOrNo(props: WidgetProps): ReactElement {
  const { id, schema, value, label, required, onChange } = props;
  const control = useControl(props, "govuk-checkboxes__input");
  if (schema.default === undefined && schema.const !== true) {
    const choices: EnumOptionsType[] = [
      { value: true, label: "Yes" },
      { value: false, label: "No" },
    ];
    if (!required && value !== undefined) choices.push({ value: undefined, label: "No answer" });
    return <Boxes {...props} choices={choices} isInline />;
  }
  return (
    <Field {...props} as="none">
      <div className="govuk-checkboxes__item govuk-checkboxes--small">
        <input
          {...control}
          aria-required={undefined}
          required={required && schema.const === true}
          type="checkbox"
          checked={value === true}
          onChange={(event) => onChange(event.target.checked)}
        />
        <label className="govuk-label govuk-checkboxes__label" htmlFor={id}>
          {titleOf(schema) || inWords(label)}
        </label>
      </div>
    </Field>
  );
}

/** Radio buttons, or tick boxes for several answers. */
function Boxes(props: WidgetProps & { choices: EnumOptionsType[]; isInline?: boolean }): ReactElement {
  const { id, value, multiple, choices, isInline, onChange } = props;
  const kind = multiple ? "govuk-checkboxes" : "govuk-radios";
  const chosen: unknown[] = multiple ? (value ?? []) : [value];
  const isFull = chosen.length >= (props.schema.maxItems ?? Infinity);
  const toggled = (code: unknown): unknown[] =>
    chosen.includes(code) ? chosen.filter((other) => other !== code) : [...chosen, code];
  return (
    <Field {...props} as="group">
      <div className={`${kind} ${kind}--small${isInline ? ` ${kind}--inline` : ""}`}>
        {choices.map((choice, index) => (
          <div className={`${kind}__item`} key={index}>
            <input
              className={`${kind}__input`}
              id={`${id}-${index}`}
              name={id}
              type={multiple ? "checkbox" : "radio"}
              checked={chosen.includes(choice.value)}
              disabled={multiple && isFull && !chosen.includes(choice.value)}
              onChange={() => onChange(multiple ? toggled(choice.value) : choice.value)}
            />
            <label className={`govuk-label ${kind}__label`} htmlFor={`${id}-${index}`}>
              {choice.label}
            </label>
          </div>
        ))}
      </div>
    </Field>
  );
}
