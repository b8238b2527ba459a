import type { Api } from "../../api/types";
import { date, type Fields, tick } from "../../forms/schema";

/** The fields that a new appointment and a changed one share. */
export const TERM = {
  fromOn: date("First day, if not today"),
  toOn: date("Last day"),
  independent: tick("Is independent of the council's service"),
  qualifiedOn: date("Qualified on", "Some quorums need a member with years of experience."),
} satisfies Fields<Api["MemberAppoint" | "MemberUpdate"]>;
