import { IconLayoutList, IconTable } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import { groupDigits, plural, abbreviate } from '../ui/numbers';
import { BOX, type Box, curveOf, diagramOf, labelPosition, type Line } from './diagram';

interface DiagramViewProps {
  application: Schema['StreamsApplication'];
  /** The table whose rows are shown. */
  table?: string;
  choose: (table: string) => void;
}

/** Draws the topology, with events per second on its arrows and the lag on its topics. */
export function DiagramView({ application, table, choose }: DiagramViewProps) {
  const { width, height, boxes, lines } = diagramOf(application.steps, application.arrows);
  return (
    <div className="diagram" tabIndex={0} role="group" aria-label="Topology">
      <div style={{ width, height }}>
        <svg width={width} height={height} aria-hidden>
          <defs>
            {['tip', 'busy'].map((id) => (
              <marker
                key={id}
                id={id}
                viewBox="0 0 8 8"
                refX="5"
                refY="4"
                markerWidth="7"
                markerHeight="7"
                orient="auto"
              >
                <path d="M0 0L8 4L0 8z" />
              </marker>
            ))}
          </defs>
          {lines.map((line) => (
            <Arrow key={line.key} line={line} />
          ))}
        </svg>
        <ol>
          {boxes.map((box) => (
            <StepBox
              key={box.number}
              box={box}
              application={application.summary.application}
              chosen={box.step.kind === 'table' && box.step.name === table}
              choose={choose}
            />
          ))}
        </ol>
      </div>
    </div>
  );
}

function Arrow({ line }: { line: Line }) {
  const label = labelPosition(line);
  const isBusy = !line.lookup && Boolean(line.rate);
  return (
    <g className={line.lookup ? 'lookup' : isBusy ? 'busy' : undefined}>
      <path d={curveOf(line)} markerEnd={isBusy ? 'url(#busy)' : 'url(#tip)'} />
      {(line.lookup || line.rate !== undefined) && (
        <text x={label.x} y={label.y}>
          {line.lookup ? 'looks up' : `${abbreviate(line.rate ?? 0)}/s`}
        </text>
      )}
    </g>
  );
}

interface StepBoxProps {
  box: Box;
  application: string;
  chosen: boolean;
  choose: (table: string) => void;
}

function StepBox({ box: { step, at }, application, chosen, choose }: StepBoxProps) {
  const { kind, name, operation, lag, errors } = step;
  return (
    <li
      className={`${kind}${chosen ? ' chosen' : ''}`}
      style={{ left: at.x - BOX.width / 2, top: at.y - BOX.height / 2, ...BOX }}
    >
      {kind === 'topic' ? (
        <Link to="/topics/$topic" params={{ topic: name }} title={`Topic ${name}`}>
          <IconLayoutList size={14} stroke={1.8} aria-hidden />
          {name.startsWith(`${application}.`) ? name.slice(application.length + 1) : name}
        </Link>
      ) : kind === 'table' ? (
        <button type="button" aria-pressed={chosen} title={`Table ${name}: show its rows`} onClick={() => choose(name)}>
          <IconTable size={14} stroke={1.8} aria-hidden />
          {name}
        </button>
      ) : (
        <span title={name}>{name}</span>
      )}
      {errors > 0 ? (
        <Link
          className="errors"
          to="/topics/$topic/messages"
          params={{ topic: `${application}.errors` }}
          title="Show the records that failed"
        >
          {plural(errors, 'error')}
        </Link>
      ) : lag !== undefined ? (
        <small className={lag > 0 ? 'behind' : undefined} title={`${groupDigits(lag)} records are not handled yet`}>
          lag {abbreviate(lag)}
        </small>
      ) : (
        operation && operation !== name && <small title={operation}>{operation}</small>
      )}
    </li>
  );
}
