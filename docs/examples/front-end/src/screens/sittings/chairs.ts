import { label } from "../../api/council";
import type { Api } from "../../api/types";
import { joined, listOf } from "../../format";
import type { Choices } from "../../forms/schema";

/** Those who sit on the panel, as the attendance form has them now. The API names a chair by their post. */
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
    // An answer that is no longer a choice would be sent unseen.
    if (holders.length === 0) return [post, `${label("roles", post)} (not present)`];
    return [post, joined([listOf([...new Set(holders.flatMap(({ name }) => name ?? []))]), label("roles", post)])];
  });
}
