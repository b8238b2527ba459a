import { label } from "../../api/council";
import type { Api } from "../../api/types";
import { joined } from "../../format";

/** What kind of move it was, such as "Lost a permanent home". */
export function kindOfMove({ isLossOfHome, isBreakdown }: Api["CareMove"]): string {
  return isLossOfHome ? "Lost a permanent home" : isBreakdown ? "The placement broke down" : "Moved to other carers";
}

export function reasonOfMove({ reason }: Api["CareMove"]): string {
  return reason ? `Reason: ${label("ssda903_placement_change", reason)}` : "No reason is recorded";
}

export function routeOfMove({ fromPlacement, toPlacement }: Api["CareMove"]): string {
  const [from, to] = [fromPlacement, toPlacement].map((code) => label("ssda903_placement", code));
  return joined([from && `From: ${from}`, to && `To: ${to}`], " · ");
}
