// The form field that asks who is to do a task.
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { usePeople, useRead } from "../../api/read";
import { nullOn } from "../../api/refusal";
import type { Api } from "../../api/types";
import { joined } from "../../format";
import { type Choices, grouped, type Schema } from "../../forms/schema";

/** The staff of a case, the social worker first. A task about access can be about a case that the user cannot open. */
export function useCaseStaff(caseId: string | null): Api["CaseStaffView"][] {
  return (
    useRead("case staff", async () =>
      caseId
        ? all((query) => api.GET("/cases/{caseId}/staff", { params: { path: { caseId }, query } })).catch(nullOn(404))
        : [],
    ) ?? []
  );
}

/** A menu of people by their ids, with the child's own staff first. `first` are further choices before them. */
export function useAssigneeField(title: string, staff: Api["CaseStaffView"][], first: Choices = []): Schema {
  const own: Choices = staff.map(({ personId, name, role, isCover }) => [
    personId,
    `${name} (${joined([label("roles", role), isCover && "as cover"])})`,
  ]);
  const others = usePeople().filter(({ id }) => !staff.some(({ personId }) => personId === id));
  const choices: Choices = others.map((person) => [person.id, described(person)]);
  return grouped(title, {
    "The child's staff": [...first, ...own],
    [staff.length > 0 ? "Other staff, who may not be able to open the case" : "Staff"]: sorted(choices),
  });
}

export function described({ name, roles, team }: Api["PersonView"]): string {
  const about = joined([label("roles", roles[0]), team]);
  return about ? `${name} (${about})` : name;
}

export function sorted(choices: Choices): Choices {
  return choices.toSorted((one, other) => one[1].localeCompare(other[1]));
}
