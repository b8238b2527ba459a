import type { ReactElement } from "react";
import { all, api } from "../../api/client";
import { choices } from "../../api/council";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Summary } from "../../components/Summary";
import { joined } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { answersOf, object, oneOf, type Schema, type Values } from "../../forms/schema";
import { paths } from "../../paths";
import { ChildPage } from "./ChildPage";

type Section = Api["TrackerSectionView"];

const codeOf = ({ tracker, section }: Section): string => joined([tracker, section], "/");
const nameOf = ({ trackerTitle, title, section }: Section): string => joined([trackerTitle, section && title], ": ");

/** A tracker's form, with its deprecated fields made read-only, so that they keep their values and are not shown. */
function asked({ schema }: { schema: Schema }): Schema {
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => [
    name,
    typeof field === "object" && "deprecated" in field ? { ...field, readOnly: true } : field,
  ]);
  return { ...schema, properties: Object.fromEntries(fields) };
}

export function Tracker(): ReactElement {
  const sections = useRead("sections", () => all((query) => api.GET("/tracker-sections", { params: { query } })));
  const caseId = useId();
  const entries = useRead("entries", () =>
    all((page) => api.GET("/tracker-entries", { params: { query: { ...page, caseId } } })),
  );

  function form(section: Section): ReactElement {
    const entry = entries.find((one) => one.tracker === section.tracker && one.section === section.section);
    return entry ? (
      <Change key={entry.id} section={section} entry={entry} />
    ) : (
      <Add key={codeOf(section)} section={section} />
    );
  }

  return (
    <ChildPage title="Add to a tracker, or update it" operation="recordTrackerEntry">
      <Choice
        title="Which tracker?"
        choices={sections
          .toSorted((one, other) => nameOf(one).localeCompare(nameOf(other)))
          .map((one) => [codeOf(one), nameOf(one)])}
        empty="The council's policy has no tracker."
      >
        {(code) => sections.filter((one) => codeOf(one) === code).map(form)}
      </Choice>
    </ChildPage>
  );
}

function Add({ section }: { section: Section }): ReactElement {
  const caseId = useId();
  const to = paths.child(caseId);
  const schema = object<Api["TrackerEntryRecord"]>(
    { lead: section.lead.length > 1 && oneOf("Who leads", choices("roles", section.lead)), content: asked(section) },
    ["lead"],
  );

  async function save(answers: Api["TrackerEntryRecord"], header: Guards): Promise<Saved> {
    const body: Api["TrackerEntryRecord"] = { ...answers, tracker: section.tracker, section: section.section };
    await api.POST("/cases/{caseId}/tracker-entries", { params: { path: { caseId }, header }, body });
    return { to, message: "The child is on the tracker." };
  }

  return <Form name={codeOf(section)} schema={schema} button="Add to the tracker" cancel={to} save={save} />;
}

function Change({ section, entry }: { section: Section; entry: Api["TrackerEntryView"] }): ReactElement {
  const to = paths.child(entry.caseId);
  const stored = answersOf(section.schema, entry.content);

  async function save(content: Values, header: Guards): Promise<Saved> {
    const clear = Object.keys(stored)
      .filter((name) => !(name in content))
      .map((name) => `content/${name}`);
    await api.PATCH("/tracker-entries/{entryId}", {
      params: { path: { entryId: entry.id }, header },
      body: { content, clear },
    });
    return { to, message: "The tracker is updated." };
  }

  return (
    <>
      {entry.decisions.length > 0 && (
        <Summary rows={[["Decisions", entry.decisions.map(({ summary }) => summary).join("\n")]]} />
      )}
      <Form
        name={entry.id}
        schema={asked(section)}
        stored={stored}
        etag={entry.etag}
        within="/content"
        button="Update the tracker"
        cancel={to}
        save={save}
      />
    </>
  );
}
