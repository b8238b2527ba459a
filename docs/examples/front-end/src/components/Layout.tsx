import { QueryClientProvider } from "@tanstack/react-query";
import { type MouseEvent, type ReactElement, Suspense } from "react";
import { Outlet, useLocation } from "react-router";
import { can, council, isManager } from "../api/council";
import { readsOf } from "../api/read";
import { type Address, paths } from "../paths";
import { signOut } from "../session/lock";
import { session } from "../session/session";
import { Failure } from "./Failure";
import { NavLink, useNavigate } from "./links";

const MENU: [address: Address, name: string, isShown: boolean][] = [
  [paths.overview(), "Overview", can("exceptions.read") && (isManager || can("reports.read"))],
  [paths.myWork(), "My work", true],
  [paths.weeklyList(), "Weekly list", can("exceptions.read")],
  [paths.trackers(), "Trackers", can("exceptions.read") && council.hasTrackers],
  [paths.findChild(), "Find a child", can("cases.read")],
  [paths.sittings(), "Sittings", can("panel.read")],
  [paths.members(), "Panel members", can("panel.read")],
  [paths.reports(), "Reports", can("reports.read")],
  [paths.setAside(), "Rules set aside", can("exceptions.count") && !can("exceptions.read")],
  [paths.cover(), "Cover for leave", can("cases.write")],
  [paths.accessList(), "Access to cases", can("access.manage")],
];

export function Layout(): ReactElement {
  const { accessibilityStatement } = session.config;
  return (
    <>
      <header>
        <a className="govuk-skip-link" href="#content" onClick={skipMenu}>
          Skip to main content
        </a>
        <div className="masthead">
          <div className="govuk-width-container spread">
            <span>
              <strong>Permanence panel</strong> · {council.name}
            </span>
            <span className="inline">
              {session.name}
              <button className="link" onClick={signOut}>
                Sign out
              </button>
            </span>
          </div>
        </div>
        <nav className="menu" aria-label="Menu">
          <div className="govuk-width-container">
            <ul className="inline">
              {MENU.filter(([, , isShown]) => isShown).map(([to, name]) => (
                <li key={to}>
                  <NavLink to={to}>{name}</NavLink>
                </li>
              ))}
            </ul>
          </div>
        </nav>
      </header>
      <main className="govuk-width-container" id="content" tabIndex={-1}>
        <Visit key={useLocation().key} />
      </main>
      {accessibilityStatement && (
        <footer className="govuk-width-container footer">
          {/* A new tab, because leaving this page would lose the unsaved forms. */}
          <a href={accessibilityStatement} target="_blank" rel="noreferrer">
            Accessibility statement (opens in a new tab)
          </a>
        </footer>
      )}
    </>
  );
}

function Visit(): ReactElement {
  const navigate = useNavigate();
  const here = useLocation();
  return (
    <QueryClientProvider client={readsOf(here.key)}>
      <Failure retry={() => void navigate(here, { replace: true })}>
        <Suspense
          fallback={
            <p className="govuk-main-wrapper" aria-busy>
              Loading…
            </p>
          }
        >
          <Outlet />
        </Suspense>
      </Failure>
    </QueryClientProvider>
  );
}

function skipMenu(event: MouseEvent): void {
  event.preventDefault();
  document.getElementById("content")?.focus();
}
