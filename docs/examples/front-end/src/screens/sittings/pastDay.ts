import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { day } from "../../format";

/** Asks about a sitting's day that has passed. The figures have the server's day, which need not be this computer's. */
export async function pastDay(on: string | null | undefined): Promise<string[]> {
  if (!on || !can("exceptions.read")) return [];
  const { asOf } = await body(api.GET("/weekly-figures"));
  return on < asOf ? [`${day(on)} is in the past. Today is ${day(asOf)}.`] : [];
}
