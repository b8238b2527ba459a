import type { ReactElement } from "react";
import type { Api } from "../../api/types";
import { joined } from "../../format";
import { basisOf, changeOf, monthOf, shown, valueOf } from "./words";

const [WIDTH, HEIGHT] = [220, 92];
/** The area of the line. The labels of the axes lie outside it. */
const [LEFT, RIGHT, TOP, BOTTOM] = [30, 215, 7, 74];

interface Point {
  x: number;
  low: number;
  high: number;
}

/** One measure: its latest value, the change over a year, and its line. */
export function Chart({ measure }: { measure: Api["TrendMeasure"] }): ReactElement {
  const { label, latest, hasImproved } = measure;
  return (
    <li>
      <h3>{label}</h3>
      <p>
        <strong>{latest ? valueOf(measure, latest) : "Not known"}</strong>{" "}
        {latest && <span className="basis">{joined([basisOf(latest), monthOf(latest)])}</span>}
      </p>
      <p className={hasImproved === undefined ? undefined : hasImproved ? "better" : "worse"}>{changeOf(measure)}</p>
      <Line measure={measure} />
    </li>
  );
}

/** The axis begins at 0, so that a small change looks small. A month without a number is a gap. */
function Line({ measure }: { measure: Api["TrendMeasure"] }): ReactElement {
  const { values, unit } = measure;
  const largest = Math.max(...values.map(({ value, highest }) => shown(measure, highest ?? value ?? 0)));
  const top = Math.min(roundedUp(largest), unit === "percent" ? 100 : Infinity);
  const y = (number: number): number => BOTTOM - ((BOTTOM - TOP) * shown(measure, number)) / top;
  const runs: Point[][] = [[]];
  values.forEach(({ value, highest }, index) => {
    const x = LEFT + ((RIGHT - LEFT) * index) / (values.length - 1);
    if (value === null) runs.push([]);
    else runs.at(-1)?.push({ x, low: y(value), high: y(highest ?? value) });
  });
  const dots = runs.flatMap((run) => (run.length === 1 || run === runs.at(-1) ? run.slice(-1) : []));
  const [first, last] = [values[0], values.at(-1)];
  return (
    <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden>
      <path className="axis" d={`M${LEFT} ${TOP}H${RIGHT}M${LEFT} ${BOTTOM}H${RIGHT}`} />
      {runs.map((run, index) => {
        const lows = run.map(({ x, low }) => `${x},${low}`);
        const highs = run.map(({ x, high }) => `${x},${high}`).toReversed();
        return (
          <g key={index}>
            <polygon points={[...lows, ...highs].join(" ")} />
            <polyline points={lows.join(" ")} />
          </g>
        );
      })}
      {dots.map(({ x, low }) => (
        <circle key={x} cx={x} cy={low} r={2.5} />
      ))}
      <g textAnchor="end">
        <text x={LEFT - 4} y={TOP + 4}>
          {dots.length > 0 || largest > 0 ? top : ""}
        </text>
        <text x={LEFT - 4} y={BOTTOM + 3}>
          0
        </text>
        <text x={RIGHT} y={HEIGHT - 4}>
          {last && monthOf(last)}
        </text>
      </g>
      <text x={LEFT} y={HEIGHT - 4}>
        {first && monthOf(first)}
      </text>
    </svg>
  );
}

/** A round number for the top of an axis. */
function roundedUp(number: number): number {
  const step = Math.max(5, 10 ** Math.floor(Math.log10(number)) / 2);
  return Math.max(step, Math.ceil(number / step) * step);
}
