import type { ReactElement } from "react";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { TaskRows } from "../../components/TaskRows";

export function AllTasks(): ReactElement {
  return (
    <Page title="All open tasks" back={["/tasks", "My work"]}>
      <List name="All open tasks">
        <TaskRows filter={{}} empty="There are no open tasks that you can see." />
      </List>
    </Page>
  );
}
