import { type ReactElement, type ReactNode, useId as useControlId, useState } from "react";
import { api, body } from "../../api/client";
import { withQuery } from "../../api/query";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Download } from "../../components/Download";
import { Folded } from "../../components/Folded";
import { count } from "../../format";
import { ChildPage } from "./ChildPage";
import { isOffered, type LeftOut, marked, ordinary, type Part, queryOf, sentenceId } from "./copyChoices";
import "./copy.scss";

const KINDS: [Part["kind"], string][] = [
  ["free_text", "Keep all free text"],
  ["other_people", "Keep all names of other people"],
  ["letter", "Keep all letters"],
];

interface Ticks {
  leftOut: LeftOut;
  keep(ids: string[], isKept: boolean): void;
}

export function PrepareCopy(): ReactElement {
  const path = { caseId: useId() };
  const { entries } = useRead("choices", () => body(api.GET("/cases/{caseId}/export/choices", { params: { path } })));
  const parts = entries.flatMap((entry) => entry.parts);
  const [leftOut, setLeftOut] = useState(() => marked(parts));
  const ticks: Ticks = {
    leftOut,
    keep: (ids, isKept) =>
      setLeftOut(new Set(isKept ? [...leftOut].filter((id) => !ids.includes(id)) : [...leftOut, ...ids])),
  };
  const kinds = KINDS.map(([kind, title]) => ({ title, ids: ordinary(parts, kind) }));
  const headings = [...new Set(entries.map(({ heading }) => heading))];
  return (
    <ChildPage title="Prepare the child's copy">
      <div className="narrow">
        <p>
          The copy keeps what is ticked. Free text, other people's names and restricted parts start unticked. Read every
          entry: an unmarked date or event can cause serious harm too.
        </p>
        <p>The same text has one tick everywhere. Your ticks are not saved, so download the copy before you leave.</p>
        {kinds
          .filter(({ ids }) => ids.length > 0)
          .map(({ title, ids }) => (
            <Tick key={title} ids={ids} ticks={ticks}>
              {title}
            </Tick>
          ))}
        {headings.map((heading) => (
          <section key={heading}>
            <h2 className="govuk-heading-m copy-heading">{heading}</h2>
            {entries
              .filter((entry) => entry.heading === heading)
              .map((entry, index) => (
                <Entry key={index} entry={entry} ticks={ticks} />
              ))}
          </section>
        ))}
        <h2 className="govuk-heading-m copy-heading">The copy</h2>
        <p>
          You leave out {count(leftOut.size, "part", "parts")}. The summary “Your time in care” always stays. Read the
          copy before you hand it over.
        </p>
        <p>
          <Download
            path={withQuery(`/cases/${path.caseId}/export/page`, queryOf(parts, leftOut))}
            name="records-for-the-child"
          >
            Download the child's copy (PDF)
          </Download>
        </p>
      </div>
    </ChildPage>
  );
}

function Entry({ entry, ticks }: { entry: Api["ExportEntry"]; ticks: Ticks }): ReactElement {
  const whole = entry.parts.find(({ text }) => text === null);
  const inside = entry.parts.filter((part) => part !== whole && isOffered(part, ticks.leftOut));
  return (
    <div className="copy-entry">
      {whole ? (
        <Tick ids={[whole.id]} ticks={ticks} isRestricted={whole.isRestricted}>
          {entry.text}
        </Tick>
      ) : (
        <p className="typed">{entry.text}</p>
      )}
      {inside.map((part, index) => (
        <div className="copy-part" key={index}>
          <Tick ids={[part.id]} ticks={ticks} isRestricted={part.isRestricted}>
            <strong>{part.title}:</strong> {part.text}
          </Tick>
          {part.sentences.length > 0 && !ticks.leftOut.has(part.id) && (
            <Folded title="Choose single sentences" className="copy-part">
              {part.sentences.map((sentence, place) => (
                <Tick key={place} ids={[sentenceId(part, place)]} ticks={ticks}>
                  {sentence}
                </Tick>
              ))}
            </Folded>
          )}
        </div>
      ))}
    </div>
  );
}

function Tick({
  ids,
  ticks,
  isRestricted,
  children,
}: {
  ids: string[];
  ticks: Ticks;
  isRestricted?: boolean;
  children: ReactNode;
}): ReactElement {
  const id = useControlId();
  return (
    <div className="govuk-checkboxes__item govuk-checkboxes--small">
      <input
        className="govuk-checkboxes__input"
        type="checkbox"
        id={id}
        checked={ids.every((one) => !ticks.leftOut.has(one))}
        onChange={({ target }) => ticks.keep(ids, target.checked)}
      />
      <label className="govuk-label govuk-checkboxes__label typed" htmlFor={id}>
        {children}
        {isRestricted && <span className="quiet late">Restricted or withdrawn: check it before you keep it.</span>}
      </label>
    </div>
  );
}
