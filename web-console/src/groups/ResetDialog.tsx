import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { AmountInput } from '../config/AmountInput';
import { durationUnits, storedValue } from '../config/units';
import { fromInput, toInput, useZone } from '../ui/zone';
import { EmptyState } from '../ui/AsyncContent';
import { Field, Input, Select } from '../ui/Field';
import { LongName } from '../ui/LongName';
import { groupDigits, plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';

const strategies = [
  ['earliest', 'Earliest: read all records again'],
  ['latest', 'Latest: skip all existing records'],
  ['ago', 'A time ago'],
  ['time', 'Specific time'],
  ['offset', 'Specific offset'],
  ['shift', 'Shift by a number of records'],
] as const;

interface ResetDialogProps {
  group: string;
  lag?: Schema['GroupLag'];
  close: () => void;
}

export function ResetDialog({ group, lag, close }: ResetDialogProps) {
  const topics = [...new Set(lag?.partitions.map(({ topic }) => topic))];
  const [strategy, setStrategy] = useState<(typeof strategies)[number][0]>('earliest');
  const [topic = topics.length === 1 ? topics.join() : '', setTopic] = useState<string>();
  const [partition, setPartition] = useState('');
  const [zone] = useZone();
  const [time, setTime] = useState(() => toInput(zone, new Date(Date.now() - 3_600_000).toISOString()));
  const [ago, setAgo] = useState({ number: '1', unit: 'hours' });
  // A fixed time, so that the reset does what its preview has shown.
  const [openedMs] = useState(Date.now);
  const agoMs = storedValue(durationUnits, ago);
  const [count, setCount] = useState('0');
  const to = {
    earliest: strategy,
    latest: strategy,
    ago: agoMs && new Date(Math.max(0, openedMs - Number(agoMs))).toISOString(),
    time: fromInput(zone, time),
    offset: count,
    shift: count,
  }[strategy];
  const body: Schema['OffsetReset'] = {
    ...(strategy === 'shift' ? { shiftBy: Number(count) } : { to }),
    ...(topic && { topics: [topic] }),
    ...(topic && partition && { partitions: [Number(partition)] }),
  };
  const partitions =
    lag?.partitions
      .filter((each) => each.topic === topic)
      .map((each) => [String(each.partition), `Partition ${each.partition}`] as const) ?? [];
  return (
    <PlanDialog<Schema['OffsetResetResult']>
      title={`Reset offsets of ${group}`}
      action="Reset"
      isIncomplete={!to}
      confirm={group}
      // Confirm resets that skip records unexpectedly: a time after the group's position, or a forgotten minus sign.
      isDestructive={({ moves }) => strategy !== 'latest' && moves.some(({ skipped = 0 }) => skipped > 0)}
      close={close}
      call={(dryRun, isConfirmed) => (fetch) =>
        api.PATCH('/api/v1/groups/{group}/offsets', {
          params: { path: { group }, query: { dryRun: dryRun || undefined } },
          body: { ...body, allowSkip: isConfirmed || undefined },
          fetch,
        })
      }
      plan={(plan) => <Plan moves={plan.moves} />}
    >
      <div className="pair">
        <Field label="Reset to">
          <Select label="Reset to" value={strategy} options={strategies} change={setStrategy} />
        </Field>
        {strategy === 'time' && (
          <Field label={`Time (${zone})`}>
            <Input type="datetime-local" step="1" value={time} change={setTime} />
          </Field>
        )}
        {(strategy === 'offset' || strategy === 'shift') && (
          <Field label={strategy === 'offset' ? 'Offset' : 'Records (negative to go back)'}>
            <Input type="number" value={count} change={setCount} />
          </Field>
        )}
      </div>
      {strategy === 'ago' && <AmountInput label="Time before now" units={durationUnits} amount={ago} change={setAgo} />}
      <div className="pair">
        <Field label="Topics">
          <Select
            label="Topics"
            value={topic}
            options={[['', 'All topics'] as const, ...topics.map((name) => [name, name] as const)]}
            change={(name) => {
              setTopic(name);
              setPartition('');
            }}
          />
        </Field>
        {topic && (
          <Field label="Partitions">
            <Select
              label="Partitions"
              value={partition}
              options={[['', 'All partitions'], ...partitions]}
              change={setPartition}
            />
          </Field>
        )}
      </div>
    </PlanDialog>
  );
}

function Plan({ moves }: { moves: Schema['OffsetMove'][] }) {
  if (moves.length === 0) {
    return <EmptyState title="Nothing to reset">The group has no committed offsets here.</EmptyState>;
  }
  const hasTopics = moves.some(({ topic }) => topic !== moves[0]?.topic);
  const sum = (part: 'skipped' | 'repeated') => moves.reduce((all, move) => all + (move[part] ?? 0), 0);
  return (
    <>
      <div className={`notice ${sum('skipped') > 0 ? 'down' : 'ok'}`} role="status">
        <strong>{plural(sum('repeated'), 'record')} will be read again.</strong>
        <strong>{groupDigits(sum('skipped'))} will be skipped.</strong>
      </div>
      <div className="scroll plan" tabIndex={0}>
        <table className="grid">
          <thead>
            <tr>
              {hasTopics && <th>Topic</th>}
              <th>Partition</th>
              <th className="number">From</th>
              <th className="number">To</th>
              <th className="number">Repeated</th>
              <th className="number">Skipped</th>
            </tr>
          </thead>
          <tbody>
            {moves.map(({ topic, partition, from, to, repeated = 0, skipped = 0 }, at) => (
              <tr key={`${topic} ${partition}`}>
                {hasTopics && <td className="short">{topic !== moves[at - 1]?.topic && <LongName name={topic} />}</td>}
                <td>{partition}</td>
                <td className="number">{from === undefined ? 'none' : groupDigits(from)}</td>
                <td className="number">{groupDigits(to)}</td>
                <td className="number">{groupDigits(repeated)}</td>
                <td className="number">{groupDigits(skipped)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}
