import type { ObjectFieldTemplateProps } from "@rjsf/utils";
import { type ReactElement, use, useState } from "react";
import { all, api, body } from "../../api/client";
import { label } from "../../api/council";
import { useId, useRead, useSitting } from "../../api/read";
import { mistake, nullOn, Refusal } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { joined, nameOf } from "../../format";
import { FormErrors } from "../../forms/errors";
import { Form, type Guards, type Saved } from "../../forms/Form";
import {
  choiceOf,
  type Choices,
  fieldsOf,
  formFor,
  mapFields,
  oneOf,
  type Schema,
  tick,
  titleOf,
} from "../../forms/schema";
import { ObjectFieldTemplate } from "../../forms/templates";
import { paths } from "../../paths";
import { chairsAmong } from "./chairs";
import { useAgenda } from "./Sitting";
import { SittingPage } from "./SittingPage";

type Answers = Api["AttendanceRecord"] & { losesQuorum?: boolean };

const CHAIR_HINT = "Say who is present first. You can choose only one of them.";
const HINT = "Without a child, this is in the minute of every child.";
const UI = {
  "ui:order": [
    "losesQuorum",
    "membersPresent",
    "workersPresent",
    "present",
    "chair",
    "membersApologising",
    "apologies",
    "*",
  ],
  "ui:options": { folded: ["sessionChairs", "reason"] },
  present: {
    items: {
      "ui:ObjectFieldTemplate": Attendee,
      "ui:order": ["memberId", "personRef", "guestName", "role", "capacity", "bookingId", "interests", "*"],
      "ui:options": { folded: ["substituteFor", "grade", "memberGrade", "mode"] },
    },
  },
  apologies: { items: { "ui:options": { folded: ["personRef"] } } },
};

/** A person on the list is one line, which opens to their interests and other details. */
function Attendee(props: ObjectFieldTemplateProps): ReactElement {
  const values = props.formData ?? {};
  const chosen = (name: string): string | undefined => choiceOf(fieldsOf(props.schema)[name], values[name]);
  const [isNew] = useState(!values.role);
  const hasError = use(FormErrors).some(({ id }) => id?.startsWith(`${props.fieldPathId.$id}.`));
  const who = chosen("memberId") ?? joined([chosen("personRef") ?? values.guestName, label("roles", values.role)]);
  return (
    <details className="govuk-details" open={isNew || hasError}>
      <summary className="govuk-details__summary">
        <span className="govuk-details__summary-text">
          {joined([who || "Another person", chosen("bookingId")], ", for ")}
        </span>
      </summary>
      <ObjectFieldTemplate {...props} />
    </details>
  );
}

/** The choices for a field that names a person: all staff, and anyone else who is already on the attendance list. */
function usePeople({ attendance, apologies }: Api["SittingDetail"]): Choices {
  const staff = useRead("people", () =>
    all((page) => api.GET("/people", { params: { query: { ...page, kind: ["staff"] } } })).catch(nullOn(403)),
  );
  const listed = [...attendance, ...apologies].map(({ personRef, name }) => ({ reference: personRef, name }));
  const known = [...listed, ...(staff ?? [])].flatMap(({ reference, name }): Choices =>
    reference ? [[reference, name ?? reference]] : [],
  );
  return [...new Map(known)].toSorted(([, one], [, other]) => one.localeCompare(other));
}

export function Attendance(): ReactElement {
  const detail = useSitting(useId());
  const { id: sittingId, etag, sitting, forms, notOffered, stoodDownBefore } = detail;
  const to = paths.sitting(sittingId);
  const children: Choices = useAgenda(sittingId).entries.map((entry) => [entry.bookingId, nameOf(entry)]);
  const named = detail.attendance.flatMap((one) => [one, ...one.interests].flatMap(({ bookingId }) => bookingId ?? []));
  const offAgenda = [...new Set(named)]
    .filter((id) => !new Map(children).has(id))
    .map((id): Choices[number] => [id, "a child who is off the agenda"]);
  const people = usePeople(detail);
  const members = useRead("members", () =>
    all((page) => api.GET("/members", { params: { query: { ...page, panel: sitting.panel } } })),
  );
  const [isAsked, setAsked] = useState(false);

  // Where the server's form asks for an id, offer the names of the children or the colleagues instead.
  function byName(field: Schema, name: string): Schema {
    if (name === "bookingId") return oneOf("Only for this child", [...children, ...offAgenda], HINT);
    if (name !== "personRef") return field;
    return people.length > 0 ? oneOf("One of the staff", people) : { ...field, readOnly: true };
  }

  const form = mapFields(formFor(forms, "recordAttendance") ?? {}, byName);
  const confirmation = isAsked && {
    losesQuorum: tick("The list was wrong: save it, although a decision loses its quorum"),
  };
  const schema = {
    ...form,
    properties: { ...fieldsOf(form), ...confirmation },
    // Otherwise the list of members would be labelled as optional.
    required: [...(form.required ?? []), "membersPresent"],
  };

  function withChairs(list: Partial<Answers>): Schema {
    const chairs = chairsAmong(list, members, people);
    return mapFields(schema, (field, name) => (name === "chair" ? oneOf(titleOf(field), chairs, CHAIR_HINT) : field));
  }

  async function save(answers: Answers, header: Guards, _: Answers, isConfirmed: boolean): Promise<Saved> {
    const { losesQuorum, ...list } = answers;
    const checks = { keepQuorum: !losesQuorum, refuseIfUnusual: !isConfirmed };
    const request = { params: { path: { sittingId }, header }, body: { ...list, ...checks } };
    const { quorum } = await body(api.PUT("/sittings/{sittingId}/attendance", request)).catch((failure: unknown) => {
      const cause = failure instanceof Refusal ? failure.problem.errors?.[0] : undefined;
      if (cause?.pointer !== "/keepQuorum") throw failure;
      setAsked(true);
      throw mistake(
        "/losesQuorum",
        `${cause.message} If the list was wrong, tick the first box and save again. If someone left early, cancel, and take them off at that item.`,
      );
    });
    const isShort = quorum.some(({ state }) => state === "not_quorate");
    return {
      to,
      message: "The attendance is recorded.",
      warnings: isShort ? [{ message: "There is no quorum. The reasons are under Attendance." }] : [],
    };
  }

  return (
    <SittingPage title="Attendance">
      <Offered by={{ ...sitting, notOffered }} operation="recordAttendance">
        <p className="narrow">
          This list is for the whole sitting. Before the day, record who is expected, to check the quorum. If someone
          arrives, leaves or stands down, record that on the screen of the item.
        </p>
        {stoodDownBefore.length > 0 && (
          <div className="govuk-inset-text narrow">
            {stoodDownBefore.map(({ bookingId, personRef, name }, index) => (
              <p key={index}>
                {name ?? new Map(people).get(personRef) ?? "A member"} stood down for{" "}
                {new Map(children).get(bookingId) ?? "a child who is off the agenda"} at another sitting.
              </p>
            ))}
            <p>If they attend, record their interest again, or they count for the child's quorum.</p>
          </div>
        )}
        <Form
          schema={schema}
          shownFor={withChairs}
          uiSchema={UI}
          etag={etag}
          button="Save the attendance"
          cancel={to}
          save={save}
        />
      </Offered>
    </SittingPage>
  );
}
