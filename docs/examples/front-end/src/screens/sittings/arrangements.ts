import type { Api } from "../../api/types";
import { type Fields, number, text, time } from "../../forms/schema";

/** The fields that a new sitting and a changed one share. */
export const ARRANGEMENTS = {
  startTime: time("Starts at"),
  endTime: time("Ends at"),
  location: text("Place"),
  capacity: number("Largest number of children"),
} satisfies Fields<Api["SittingCreate" | "SittingUpdate"]>;
