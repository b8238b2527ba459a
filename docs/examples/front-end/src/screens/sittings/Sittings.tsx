import type { ReactElement } from "react";
import { api } from "../../api/client";
import { can } from "../../api/council";
import { usePages } from "../../api/read";
import { Button } from "../../components/Button";
import { Page } from "../../components/Page";
import { SittingRows } from "../../components/SittingRows";
import { paths } from "../../paths";

export function Sittings(): ReactElement {
  const coming = usePages("coming", (cursor) =>
    api.GET("/sittings", { params: { query: { status: ["scheduled"], cursor, limit: 8 } } }),
  );
  const past = usePages("past", (cursor) =>
    api.GET("/sittings", { params: { query: { status: ["held", "cancelled"], sort: "-heldOn", cursor, limit: 8 } } }),
  );
  return (
    <Page title="Sittings">
      <Button to={paths.scheduleSittings()} when={can("panel.manage")} isMain>
        Schedule sittings
      </Button>
      <h2 className="govuk-heading-m">Scheduled</h2>
      <SittingRows rows={coming} empty="No sitting is scheduled. The panel administrator schedules them." />
      <h2>Held or cancelled</h2>
      <SittingRows rows={past} empty="No sitting has been held yet." />
    </Page>
  );
}
