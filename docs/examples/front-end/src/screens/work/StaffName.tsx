import { useStaff } from "../../api/read";

export function StaffName({ userId }: { userId: string }): string {
  return new Map(useStaff()).get(userId) ?? "Someone who is not in the list of staff";
}
