import type { ObjectFieldTemplateProps } from "@rjsf/utils";
import { type ReactElement, use, useState } from "react";
import { api, body } from "../../api/client";
import { label } from "../../api/council";
import { useId, useSitting } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { nameOf } from "../../format";
import { FormErrors } from "../../forms/errors";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { choiceOf, type Choices, fieldsOf, formFor, mapFields, oneOf } from "../../forms/schema";
import { ObjectFieldTemplate } from "../../forms/templates";
import { useAgenda } from "./Sitting";
import { SittingPage } from "./SittingPage";

const UI = {
  "ui:options": { folded: ["sessionChairs", "reason"] },
  present: {
    items: {
      "ui:ObjectFieldTemplate": Attendee,
      "ui:order": ["memberId", "role", "capacity", "interests", "*"],
      "ui:options": { folded: ["substituteFor", "personRef", "grade", "memberGrade", "bookingId", "mode"] },
    },
  },
};

/** A person on the list is one line, which opens to their interests and other details. */
function Attendee(props: ObjectFieldTemplateProps): ReactElement {
  const { memberId, role } = props.formData ?? {};
  const [isNew] = useState(!role);
  const hasError = use(FormErrors).some(({ id }) => id?.startsWith(`${props.fieldPathId.$id}.`));
  return (
    <details className="govuk-details" open={isNew || hasError}>
      <summary className="govuk-details__summary">
        <span className="govuk-details__summary-text">
          {choiceOf(fieldsOf(props.schema).memberId, memberId) ?? (label("roles", role) || "Another person")}
        </span>
      </summary>
      <ObjectFieldTemplate {...props} />
    </details>
  );
}

export function Attendance(): ReactElement {
  const { id: sittingId, etag, sitting, forms, notOffered } = useSitting(useId());
  const to = `/sittings/${sittingId}`;
  const children: Choices = useAgenda(sittingId).entries.map((entry) => [entry.bookingId, nameOf(entry)]);
  // Staff choose a child where the form asks for a booking's id.
  const form = mapFields(formFor(forms, "recordAttendance") ?? {}, (field, name) =>
    name === "bookingId" ? oneOf("Only for this child", children) : field,
  );
  // Otherwise the list of members would be labelled as optional.
  const schema = { ...form, required: [...(form.required ?? []), "membersPresent"] };

  async function save(answers: Api["AttendanceRecord"], header: Guards): Promise<Saved> {
    const { quorum } = await body(
      api.PUT("/sittings/{sittingId}/attendance", { params: { path: { sittingId }, header }, body: answers }),
    );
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
          Before the day, record who is expected, to check the quorum. To declare a member's interest, save the list,
          and then open their name on it. Add the social workers and managers who present a child under "Others who are
          present": your policy may require them.
        </p>
        <Form schema={schema} uiSchema={UI} etag={etag} button="Save the attendance" cancel={to} save={save} />
      </Offered>
    </SittingPage>
  );
}
