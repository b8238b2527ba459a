import { type ReactElement, Suspense, useState } from "react";
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { useRead } from "../../api/read";
import { nullOn } from "../../api/refusal";
import { Failure } from "../../components/Failure";
import { Table } from "../../components/Table";
import { day, joined } from "../../format";

/** The advice is privileged, and the policy says who may read it. So it is read only on request. */
export function LegalAdvice({ bookingId }: { bookingId: string }): ReactElement {
  const [isWanted, setWanted] = useState(false);
  return (
    <details className="govuk-details" onToggle={() => setWanted(true)}>
      <summary className="govuk-details__summary">
        <span className="govuk-details__summary-text">Read the legal advice</span>
      </summary>
      <div className="govuk-details__text">
        <Failure>
          <Suspense fallback={<p aria-busy>Loading…</p>}>{isWanted && <Advice bookingId={bookingId} />}</Suspense>
        </Failure>
      </div>
    </details>
  );
}

function Advice({ bookingId }: { bookingId: string }): ReactElement {
  const advice = useRead("advice", () =>
    all((query) => api.GET("/bookings/{bookingId}/legal-advice", { params: { path: { bookingId }, query } })).catch(
      nullOn(403),
    ),
  );
  if (!advice) return <p>Legal advice is confidential, and the council's policy does not let you read it.</p>;
  return (
    <Table
      rows={advice}
      empty="No legal advice is recorded."
      isWordy
      columns={{
        Given: ({ givenOn, givenBy }) => joined([day(givenOn), label("roles", givenBy)]),
        Advice: (one) => <span className="typed">{one.advice ?? "No text was recorded."}</span>,
      }}
    />
  );
}
