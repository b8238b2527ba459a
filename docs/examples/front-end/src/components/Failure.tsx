import { Component, type ReactNode } from "react";
import { outerPaths } from "../paths";
import { Heading } from "./Heading";

interface Props {
  isWholePage?: boolean;
  /** Loads the screen's data again. */
  retry?: () => void;
  /** What else the user can do, below the button. */
  help?: ReactNode;
  children: ReactNode;
}

/** Says why a screen, or a part of one, could not be read. */
export class Failure extends Component<Props, { error?: Error }> {
  override state: { error?: Error } = {};

  static getDerivedStateFromError(error: Error): { error: Error } {
    return { error };
  }

  override render(): ReactNode {
    const { isWholePage, retry, help, children } = this.props;
    if (!this.state.error) return children;
    const message = <p role="alert">{this.state.error.message}</p>;
    if (!isWholePage && !retry) return message;
    const screen = (
      <>
        <Heading>This page cannot be shown</Heading>
        {message}
        <button className="govuk-button" onClick={retry ?? (() => location.assign(outerPaths.start))}>
          Try again
        </button>
        {help}
      </>
    );
    return isWholePage ? (
      <main className="govuk-width-container govuk-main-wrapper">{screen}</main>
    ) : (
      <div className="govuk-main-wrapper">{screen}</div>
    );
  }
}
