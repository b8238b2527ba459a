import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { council } from "../../api/council";
import type { Api } from "../../api/types";
import { Page } from "../../components/Page";
import { count, day } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, date, object, oneOf } from "../../forms/schema";
import { paths } from "../../paths";
import { ARRANGEMENTS } from "./arrangements";

const WAYS: Choices = [
  ["one", "One sitting"],
  ["period", "All the sittings of a period, on the days that the policy sets"],
];
const panel =
  council.panels.length > 1 &&
  oneOf(
    "Panel",
    council.panels.map(({ code, label }) => [code, label]),
  );
const ONE = object<Api["SittingCreate"]>({ panel, heldOn: date("Date"), ...ARRANGEMENTS }, ["panel", "heldOn"]);
const PERIOD = object<Api["SittingCreate"]>(
  {
    panel,
    from: date("From"),
    to: date("To"),
    anchorOn: date("Date of one of the sittings", "This is needed if the panel meets every so many weeks."),
    ...ARRANGEMENTS,
  },
  ["panel", "from", "to"],
);

async function save(answers: Api["SittingCreate"], header: Guards): Promise<Saved> {
  const { made, existing, skipped } = await body(api.POST("/sittings", { params: { header }, body: answers }));
  const warnings = [
    ...existing.map((on) => ({ message: `${day(on)} already has a sitting.` })),
    ...skipped.map((on) => ({ message: `${day(on)} is left out because of a bank holiday.` })),
    ...made.flatMap(({ findings }) => findings),
  ];
  return { to: paths.sittings(), message: `You have scheduled ${count(made.length, "sitting")}.`, warnings };
}

export function ScheduleSittings(): ReactElement {
  return (
    <Page title="Schedule sittings" back={[paths.sittings(), "Sittings"]}>
      <Choice title="How many?" choices={WAYS} suggested="one" empty="">
        {(way) => (
          <Form
            schema={way === "one" ? ONE : PERIOD}
            button="Schedule"
            cancel={paths.sittings()}
            asksIfUnusual
            save={save}
          />
        )}
      </Choice>
    </Page>
  );
}
