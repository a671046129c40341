import { Link, useBlocker } from '@tanstack/react-router';
import { useState } from 'react';
import { Failure } from '../api/client';
import { TopicInput } from '../topics/TopicInput';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Field } from '../ui/Field';
import { plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { FailedNotice } from './FailedNotice';
import { HeldBack } from './HeldBackNotice';
import { type LogRecord, recordKey } from './incoming';
import { copyQuery, type Search } from './search';
import { type CopyTotals, copyCall, useCopy } from './useCopy';
import { schemaFormatsOf, useView } from './view';

type Place = Pick<LogRecord, 'partition' | 'offset'>;

const UNFINISHED =
  'Not all records are sent. If you leave now, a new copy repeats those that are, apart from dead letters. Leave anyway?';

interface CopyDialogProps {
  search: Search;
  /** If there are none, the result of the search is copied. */
  selected: LogRecord[];
  listed: LogRecord[];
  close: () => void;
}

export function CopyDialog({ search, selected, listed, close }: CopyDialogProps) {
  const { topic } = search;
  const origins = [...new Set((selected.length > 0 ? selected : listed).map(({ origin }) => origin?.topic))];
  const hasOrigins = origins.some(Boolean);
  const [target, setTarget] = useState((origins.length === 1 && origins[0]) || '');
  const [view] = useView(topic);
  const [keepPartitions = target === topic, setKeepPartitions] = useState<boolean>();
  const [isOnlyOrigin, setOnlyOrigin] = useState(true);
  const [sendsAgain, setSendsAgain] = useState(false);
  const [skipped, setSkipped] = useState<Place[]>([]);
  const isSelection = selected.length > 0;
  const records = selected
    .filter((record) => !skipped.some((each) => recordKey(each) === recordKey(record)))
    .toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)
    .map(({ partition, offset }) => ({ partition, offset }));

  const others = skipped.map(({ partition, offset }) => `partition != ${partition} || offset != ${offset}`);
  const readerVersion = search.preview?.readerVersion;
  const query = {
    ...(!isSelection && { ...copyQuery(search, ...others), ...schemaFormatsOf(view), readerVersion }),
    anyOrigin: !isOnlyOrigin,
    again: sendsAgain || undefined,
  };
  const request = { topic, query, body: { target, keepPartitions, ...(isSelection && { records }) } };
  const { copied, isRunning, error, start, stop, reset } = useCopy(request);
  const isRejected = error instanceof Failure && error.problem?.retriable === false;
  const hasBegun = copied !== undefined && !copied.dryRun && !(copied.copied === 0 && (isRejected || copied.atEnd));
  const isDone = hasBegun && copied.atEnd;
  const problem = isRejected ? error.problem : undefined;
  const rejected =
    problem && 'partition' in problem && 'offset' in problem
      ? { partition: Number(problem.partition), offset: Number(problem.offset) }
      : undefined;
  const canSkip = rejected && !skipped.some((each) => recordKey(each) === recordKey(rejected));
  const { from, to } = copyQuery(search);
  const times =
    isSelection || !(from ?? to)
      ? ''
      : ` Only records with a time${from ? ` from ${from}` : ''}${to ? ` up to ${to}` : ''} are copied.`;
  const what = isSelection
    ? plural(records.length, 'selected record')
    : Object.keys(copyQuery(search)).length > 0
      ? 'all records that match the search, also those that are not listed yet,'
      : 'all records';
  const isUnfinished = hasBegun && !isDone;
  useBlocker({ disabled: !isUnfinished, shouldBlockFn: () => !confirm(UNFINISHED) });
  const leave = () => (!isUnfinished || confirm(UNFINISHED)) && close();
  return (
    <Dialog title="Send records to a topic" close={leave} submit={() => !isRunning && !isDone && start(false)} wide>
      <p>
        Copies {what} of <strong>{topic}</strong>. The copies keep their keys, values and headers, and get the current
        time. The originals stay.{times}
      </p>
      <Field label="Target topic">
        <TopicInput
          value={target}
          disabled={isRunning || hasBegun}
          change={(name) => {
            setTarget(name);
            reset();
          }}
        />
      </Field>
      <fieldset className="stack" disabled={isRunning || hasBegun} onChange={reset}>
        {target !== topic && (hasOrigins || !isOnlyOrigin || Boolean(copied?.otherOrigins)) && (
          <Checkbox checked={isOnlyOrigin} change={setOnlyOrigin}>
            Leave out dead letters of other topics than {target || 'the target'}
          </Checkbox>
        )}
        {(hasOrigins || sendsAgain || Boolean(copied?.sentBefore)) && (
          <Checkbox checked={sendsAgain} change={setSendsAgain}>
            Include dead letters that were sent before
          </Checkbox>
        )}
        <Checkbox checked={keepPartitions} change={setKeepPartitions}>
          Keep the partitions; otherwise {hasOrigins ? 'dead letters return to theirs' : 'the keys choose them'}
        </Checkbox>
      </fieldset>
      <Curl of={copyCall(request)} />
      <div className="pinned">
        {copied && (hasBegun || copied.dryRun || copied.atEnd) && (
          <CopyProgress of={copied} target={target} isRunning={isRunning} isFiltered={!isSelection} close={close} />
        )}
        {(canSkip || !rejected) && (
          <ProblemNotice error={error}>
            {canSkip && (
              <button type="button" className="button" onClick={() => setSkipped([...skipped, rejected])}>
                Leave this record out
              </button>
            )}
          </ProblemNotice>
        )}
        {skipped.length > 0 && (
          <div className="notice">Left out, as partition:offset: {skipped.map(recordKey).join(', ')}</div>
        )}
        <footer>
          <button type="button" className="button" onClick={isRunning ? stop : leave}>
            {isRunning ? 'Stop' : 'Close'}
          </button>
          {!hasBegun && (
            <button type="button" className="button" disabled={isRunning || !target} onClick={() => start(true)}>
              Count and check
            </button>
          )}
          {!isDone && (
            <button type="submit" className="button primary" disabled={isRunning || !target}>
              {hasBegun && !isRunning ? 'Continue' : 'Send'}
            </button>
          )}
        </footer>
      </div>
    </Dialog>
  );
}

function CopyProgress({
  of,
  target,
  isRunning,
  isFiltered,
  close,
}: {
  of: CopyTotals;
  target: string;
  isRunning: boolean;
  isFiltered: boolean;
  close: () => void;
}) {
  const { dryRun, copied, atEnd, missedOffsets, heldBackOffsets, otherOrigins = 0, sentBefore = 0, progress } = of;
  const filtered = progress.scanned - copied - otherOrigins - sentBefore;
  return (
    <>
      <div className={`notice ${atEnd ? 'ok' : isRunning ? '' : 'leader'}`} role="status">
        <strong>
          {dryRun ? 'Would send' : 'Sent'} {plural(copied, 'record')}
          {!atEnd && ' so far'}
        </strong>
        {atEnd && isFiltered && filtered > 0 && <span>Left out by the filters: {plural(filtered, 'record')}.</span>}
        {otherOrigins > 0 && <span>Left out: {plural(otherOrigins, 'dead letter')} of other topics.</span>}
        {sentBefore > 0 && <span>Left out as sent before: {plural(sentBefore, 'dead letter')}.</span>}
        {!atEnd && (
          <progress
            aria-label="Progress of the copy"
            value={progress.scanned}
            max={Math.max(1, progress.scanned + progress.remaining)}
          />
        )}
        {atEnd && !dryRun && (
          <Link to="/topics/$topic/messages" params={{ topic: target }} onClick={close}>
            Open {target}
          </Link>
        )}
        {missedOffsets > 0 && (
          <span>The records at {plural(missedOffsets, 'offset')} were deleted before they could be copied.</span>
        )}
      </div>
      <HeldBack offsets={heldBackOffsets} />
      <FailedNotice of={progress} />
    </>
  );
}
