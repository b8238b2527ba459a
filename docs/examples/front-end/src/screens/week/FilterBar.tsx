import { type FormEvent, type ReactElement, useId, useState } from "react";
import { me } from "../../api/council";
import type { Api } from "../../api/types";
import { Link, useNavigate } from "../../components/links";
import type { Choices } from "../../forms/schema";
import type { Address, Filters } from "../../paths";
import { ofTeam, ofWorker, teamName, workerName } from "./filters";

/** The menu's value for "no team" or "no worker". It cannot clash with a name, because the server trims names. */
const NONE = " none";

const seesOthers = me.permissions.some(
  ({ permission, cases }) => permission === "exceptions.read" && !cases.includes("own"),
);

interface Props {
  filters: Filters;
  teams: Api["TeamCounts"][];
  /** Given only on a list of children. The bar then also offers the stage, and the user's own children. */
  stages?: Api["StageCount"][];
  addressOf(filters: Filters): Address;
}

export function FilterBar({ filters, teams, stages, addressOf }: Props): ReactElement {
  const navigate = useNavigate();
  const [team, setTeam] = useState(filters.withoutTeam ? NONE : (filters.team?.[0] ?? ""));
  const [worker, setWorker] = useState(filters.withoutWorker ? NONE : (filters.socialWorker?.[0] ?? ""));
  const [stage, setStage] = useState<string>(filters.stage?.[0] ?? "");
  const [mine, setMine] = useState(filters.mine === true);
  const workers = teams.filter((one) => !team || (one.team ?? NONE) === team).flatMap((one) => one.workers);
  const names = new Map(workers.map((one) => [one.socialWorker ?? NONE, workerName(one)]));

  function apply(event: FormEvent): void {
    event.preventDefault();
    const chosen: Filters = {
      ...(team && ofTeam(team === NONE ? null : team)),
      ...(worker && ofWorker(worker === NONE ? null : worker)),
      stage: stages?.map((one) => one.stage).filter((code) => code === stage),
      mine,
    };
    void navigate(addressOf(chosen));
  }

  return (
    <form className="filters" aria-label="Filters" onSubmit={apply}>
      <Menu
        title="Team"
        choices={teams.map((one) => [one.team ?? NONE, teamName(one.team)])}
        value={team}
        onChange={(code) => {
          setTeam(code);
          setWorker("");
        }}
      />
      <Menu
        title="Social worker"
        choices={[...names].toSorted((one, other) => one[1].localeCompare(other[1]))}
        value={worker}
        onChange={setWorker}
      />
      {stages && (
        <Menu title="Stage" choices={stages.map((one) => [one.stage, one.label])} value={stage} onChange={setStage} />
      )}
      {stages && seesOthers && (
        <div className="govuk-checkboxes__item govuk-checkboxes--small">
          <input
            className="govuk-checkboxes__input"
            id="mine"
            type="checkbox"
            checked={mine}
            onChange={(event) => setMine(event.target.checked)}
          />
          <label className="govuk-label govuk-checkboxes__label" htmlFor="mine">
            Only my children
          </label>
        </div>
      )}
      <div className="inline">
        <button className="govuk-button">Apply filters</button>
        {Object.values(filters).some(Boolean) && <Link to={addressOf({})}>Clear filters</Link>}
      </div>
    </form>
  );
}

interface MenuProps {
  title: string;
  choices: Choices;
  value: string;
  onChange(code: string): void;
}

function Menu({ title, choices, value, onChange }: MenuProps): ReactElement {
  const id = useId();
  // An address can name a team or a worker who has no children any more.
  const all: Choices = !value || choices.some(([code]) => code === value) ? choices : [...choices, [value, value]];
  return (
    <div>
      <label className="govuk-label" htmlFor={id}>
        {title}
      </label>
      <select className="govuk-select" id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        <option value="">All</option>
        {all.map(([code, name]) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}
