import type { ReactElement } from "react";
import { label, me } from "../../api/council";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { day, joined } from "../../format";
import { paths } from "../../paths";
import { useRestriction } from "./AccessPage";
import { whyRestricted } from "./causes";
import { kindOf, useEntries, useNames } from "./entries";

const opensNothing = ({ code }: Api["Finding"]): boolean => code === "opens_nothing";

export function CaseAccess(): ReactElement {
  const { caseId, reference, restricted, restrictions, access, exclusions, openTo } = useRestriction();
  const entries = useEntries(caseId);
  const nameOf = useNames();
  const current = [...access, ...exclusions];
  const isCurrent = ({ id }: Api["CaseAccessView"]): boolean => current.some((one) => one.id === id);
  const isUnknown = (person: string): boolean =>
    current.some((one) => one.person === person && one.findings.some(({ code }) => code === "person_unknown"));
  const isWithoutEffect = ({ person, loan, excluded }: Api["CaseAccessView"]): boolean =>
    !loan && !excluded && openTo.some((one) => one.person === person && one.findings.some(opensNothing));
  // Remove repeats: the server lists a chair once for each sitting.
  const readers = new Map(openTo.map((one) => [joined([one.person, one.post, one.basis, one.toOn]), one]));
  const isHidden = restricted && !openTo.some(({ person }) => person === me.subject);
  return (
    <Page
      title="Who can see this child"
      caption={`Reference ${reference}`}
      back={[paths.accessList(), "Access to cases"]}
    >
      <p>
        {restricted ? "The case is restricted." : "The case is not restricted."}{" "}
        {isHidden ? "To open it, give yourself access." : <Link to={paths.child(caseId)}>Open the child's page</Link>}
      </p>
      {restricted && <p>{whyRestricted(restrictions)}</p>}
      <div className="govuk-button-group">
        <Button to={paths.restrict(caseId)} isMain={!restricted}>
          {restricted ? "Lift the restriction" : "Restrict the case"}
        </Button>
        <Button to={paths.giveAccess(caseId)} isMain={restricted}>
          Give access, or exclude someone
        </Button>
      </div>
      <h2>Who can open the case today</h2>
      <Table
        rows={[...readers.values()].filter(({ findings }) => !findings.some(opensNothing))}
        empty="No one can open the case."
        columns={{
          Who: ({ person, post }) => (person ? nameOf(person) : post ? label("roles", post) : "Another child's worker"),
          Why: ({ basis, person, post, findings }) => (
            <>
              {joined([BASES[basis] ?? basis, person && label("roles", post)], ": ")}
              <span className="quiet">{findings[0]?.message}</span>
            </>
          ),
          Until: ({ toOn }) => day(toOn),
        }}
      />
      <h2>Access and exclusions</h2>
      <Table
        rows={entries}
        empty="No one has been given access, or been excluded."
        columns={{
          Who: ({ person }) => joined([nameOf(person), isUnknown(person) && "(unknown user id)"], " "),
          What: (entry) =>
            joined(
              [
                kindOf(entry),
                isCurrent(entry) && isWithoutEffect(entry) && "(it opens nothing: lend the case instead)",
              ],
              " ",
            ),
          Reason: ({ reason, createdAt }) => `${reason} (${day(createdAt)})`,
          End: (entry) =>
            isCurrent(entry) ? (
              <span className="inline">
                {day(entry.untilAt)}
                <Link to={paths.endAccess(caseId, entry.id)} aria-label={`End it now: ${nameOf(entry.person)}`}>
                  End it now
                </Link>
              </span>
            ) : (
              joined(["Ended", day(entry.revokedAt ?? entry.untilAt)], " on ")
            ),
        }}
      />
    </Page>
  );
}

const BASES: Record<string, string> = {
  post: "The case names them",
  seat: "They are on the panel that hears the child",
  grant: "They were given access",
  emergency: "They took access in an emergency",
  team: "Those of the child's team",
  role: "Everyone in this role",
  chair: "They chair the panel that hears the child",
  weekly_list: "They read the weekly list",
  papers: "They read the papers of a past sitting",
  loan: "The case is lent to them",
  cover: "They cover for a colleague",
};
