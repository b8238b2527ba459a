import type { WidgetProps } from "@rjsf/utils";
import { type ReactElement, useState } from "react";
import { api } from "../../api/client";
import { label } from "../../api/council";
import { useId } from "../../api/read";
import { mistake, unusual, warningsOf } from "../../api/refusal";
import type { Api } from "../../api/types";
import { joined, nameOf } from "../../format";
import { Field } from "../../forms/Field";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, choiceOf, fieldsOf, object, oneOf, partOf, time } from "../../forms/schema";
import { paths } from "../../paths";
import { useAgenda } from "./Sitting";
import { SittingPage } from "./SittingPage";

type Row = Partial<Api["AgendaTime"]>;

const USUAL_MINUTES = 30;

export function AgendaTimes(): ReactElement {
  const sittingId = useId();
  const { entries, etag, sitting } = useAgenda(sittingId);
  const to = paths.sitting(sittingId);
  const together = ({ number }: Api["AgendaEntry"]): Api["AgendaEntry"][] =>
    entries.filter((it) => it.number === number);
  const open = entries.filter(
    (entry) => together(entry)[0] === entry && together(entry).every((it) => it.operations.includes("moveBooking")),
  );
  const items: Choices = open.map((entry) => [entry.bookingId, together(entry).map(nameOf).join(" and ")]);
  const row = object<Row>({ bookingId: oneOf("Item", items), slotStartTime: time("Start"), slotEndTime: time("End") }, [
    "slotStartTime",
  ]);
  const rows: Row[] = open.map(({ bookingId, slotStartTime, slotEndTime }) => ({
    bookingId,
    slotStartTime: slotStartTime ?? undefined,
    slotEndTime: slotEndTime ?? undefined,
  }));
  const about = ({ bookingId, requestType, session, socialWorkerName }: Api["AgendaEntry"]): string[] => [
    bookingId,
    joined([
      label("request_types", requestType),
      session && `session: ${label("sessions", session)}`,
      socialWorkerName && `social worker: ${socialWorkerName}`,
    ]),
  ];
  const options = {
    start: sitting.startTime,
    minutes: sitting.slotMinutes,
    about: Object.fromEntries(open.map(about)),
  };

  async function save(body: Api["AgendaTimes"], header: Guards): Promise<Saved> {
    const blank = body.entries.findIndex(({ slotStartTime }) => !slotStartTime);
    if (blank >= 0)
      throw mistake(`/entries/${blank}/slotStartTime`, 'Give each item a time, or use "Fill in the times".');
    try {
      await api.PUT("/sittings/{sittingId}/agenda/times", { params: { path: { sittingId }, header }, body });
    } catch (failure) {
      const named = warningsOf(failure).map(({ pointer, message }) => {
        const bookingId = body.entries[Number(pointer.split("/")[2])]?.bookingId;
        return joined([new Map(items).get(bookingId ?? ""), message], ": ");
      });
      throw named.length > 0 ? unusual(named) : failure;
    }
    return { to, message: "The agenda has its new order and times." };
  }

  return (
    <SittingPage title="Order and times">
      {open.length === 0 ? (
        <p>The agenda has no item that you can move.</p>
      ) : (
        <>
          <p className="narrow">
            The agenda is in the order of these times. An item that you move takes the time of its new place.
          </p>
          <Form
            schema={object<Api["AgendaTimes"]>({ entries: { type: "array", title: "Items", items: row } })}
            uiSchema={{ entries: { "ui:widget": Rows, "ui:options": options } }}
            stored={{ entries: rows }}
            etag={etag}
            button="Save the order and times"
            cancel={to}
            asksIfUnusual
            save={save}
          />
        </>
      )}
    </SittingPage>
  );
}

function Rows({ id, schema, value, options, onChange }: WidgetProps): ReactElement {
  const rows: Row[] = value;
  const fields = fieldsOf(partOf(schema, ""));
  const [minutes, setMinutes] = useState(String(options.minutes ?? USUAL_MINUTES));
  const nameAt = (place: number): string =>
    choiceOf(fields.bookingId, rows[place]?.bookingId) ?? "An item that has left";

  function move(from: number, to: number): void {
    const source = (place: number): number => (place === from ? to : place === to ? from : place);
    onChange(rows.map((row, place) => ({ ...row, bookingId: rows[source(place)]?.bookingId })));
  }

  function fill(): void {
    const start = Date.parse(`2000-01-01T${rows[0]?.slotStartTime ?? options.start ?? "10:00"}Z`);
    const at = (place: number): string =>
      new Date(start + place * Number(minutes) * 60_000).toISOString().slice(11, 16);
    onChange(rows.map((row, place) => ({ ...row, slotStartTime: at(place), slotEndTime: at(place + 1) })));
  }

  return (
    <>
      <div className="govuk-form-group inline">
        <label className="govuk-label" htmlFor="minutes">
          Minutes for each item
        </label>
        <input
          className="govuk-input govuk-input--width-4"
          id="minutes"
          type="number"
          min={1}
          value={minutes}
          onChange={(event) => setMinutes(event.target.value)}
        />
        <button type="button" className="link" onClick={fill}>
          Fill in the times
        </button>
      </div>
      {rows.map((row, place) => (
        <fieldset className="govuk-fieldset list-item" key={row.bookingId}>
          <legend className="govuk-fieldset__legend govuk-fieldset__legend--s">{nameAt(place)}</legend>
          <p className="quiet">{options.about[row.bookingId ?? ""]}</p>
          <div className="inline slot">
            {(["slotStartTime", "slotEndTime"] as const).map((name) => (
              <Field
                key={name}
                id={`${id}.${place}.${name}`}
                schema={fields[name] ?? {}}
                required={name === "slotStartTime"}
              >
                <input
                  className="govuk-input"
                  id={`${id}.${place}.${name}`}
                  type="time"
                  aria-describedby={`${id}.${place}.${name}-notes`}
                  value={row[name] ?? ""}
                  onChange={(event) => onChange(rows.with(place, { ...row, [name]: event.target.value || undefined }))}
                />
              </Field>
            ))}
            {(
              [
                [place - 1, "up"],
                [place + 1, "down"],
              ] as const
            ).map(([to, way]) => (
              <button
                key={way}
                type="button"
                className="link"
                aria-disabled={!rows[to]}
                onClick={() => rows[to] && move(place, to)}
              >
                Move {way} <span className="govuk-visually-hidden">{nameAt(place)}</span>
              </button>
            ))}
          </div>
        </fieldset>
      ))}
    </>
  );
}
