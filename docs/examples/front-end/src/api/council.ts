// The council, its labels and the user's permissions. They are read once, and contain no child's data.
import { all, api, body, server } from "./client";
import { PERMISSIONS } from "./permissions";
import type { Api } from "./types";

const [me, council, lists] = await Promise.all([
  body(server.GET("/v1/me")),
  body(api.GET("")),
  all((query) => api.GET("/codes", { params: { query } })),
]);

export { council, me };

export function can(permission: Api["Permission"]): boolean {
  return me.permissions.some((held) => held.permission === permission);
}

/** Whether the user has the permission that an operation needs. A record's own `operations` say whether it is possible now. */
export function canCall(operation: Api["Operation"]): boolean {
  const permission = PERMISSIONS[operation];
  return permission === undefined || can(permission);
}

/** Whether the user is responsible for the children of a team, or of the whole council. */
export const isManager = me.roles.some((role) => role === "team_manager" || role === "head_of_service");

/** The label of a code. If the named list lacks the code, the first list that has it gives the label. */
export function label(list: string, code: string | null | undefined): string {
  const ordered = [...lists.filter(({ name }) => name === list), ...lists];
  for (const { codes } of ordered) {
    const found = codes.find((entry) => entry.code === code);
    if (found) return found.label;
  }
  return code ?? "";
}

/** The choices of a form's field: codes with their labels. By default, the codes of the list that this council uses. */
export function choices(list: string, codes = usedCodes(list)): [code: string, label: string][] {
  return [...new Set(codes)].map((code) => [code, label(list, code)]);
}

export function panelOf(code: string): Api["PanelView"] | undefined {
  return council.panels.find((panel) => panel.code === code);
}

export function panelName(code: string): string {
  return panelOf(code)?.label ?? label("panels_and_meetings", code);
}

function usedCodes(list: string): string[] {
  const codes = lists.find(({ name }) => name === list)?.codes ?? [];
  const used = codes.filter((entry) => entry.used);
  return (used.length > 0 ? used : codes).map(({ code }) => code);
}
