import { label } from "../../api/council";
import type { Api } from "../../api/types";
import { joined, listOf } from "../../format";
import type { Choices } from "../../forms/schema";

/**
 * The choices for the chair: the members and substitutes now on the attendance form. The API identifies a chair by
 * their post.
 */
export function chairsAmong(
  list: Partial<Api["AttendanceRecord"]>,
  members: Api["MemberView"][],
  staff: Choices,
): Choices {
  const rows = (list.present ?? []).filter((row) => row?.role && ["member", "substitute"].includes(row.capacity));
  const present = [
    ...rows.map(({ role, memberId, personRef, guestName }) => ({
      role,
      name: members.find(({ id }) => id === memberId)?.name ?? new Map(staff).get(personRef ?? "") ?? guestName,
    })),
    ...members.filter(({ id }) => list.membersPresent?.includes(id)),
  ];
  const chosen = [list.chair, ...(list.sessionChairs ?? []).map((row) => row?.chair)];
  const posts = new Set([...present.map(({ role }) => role), ...chosen.flatMap((post) => post ?? [])]);
  return [...posts].map((post) => {
    const holders = present.filter(({ role }) => role === post);
    // Keep the chosen post among the choices even if its holder is absent. Otherwise it would be sent without being
    // shown.
    if (holders.length === 0) return [post, `${label("roles", post)} (not present)`];
    return [post, joined([listOf([...new Set(holders.flatMap(({ name }) => name ?? []))]), label("roles", post)])];
  });
}
