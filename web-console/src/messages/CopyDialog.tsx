import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { Failure } from '../api/client';
import { TopicInput } from '../topics/TopicInput';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field } from '../ui/Field';
import { plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { FailedNotice } from './FailedNotice';
import type { LogRecord } from './incoming';
import { originOf } from './origin';
import { copyQuery, type Search } from './search';
import { type Copied, copyCall, useCopy } from './useCopy';

interface CopyDialogProps {
  search: Search;
  /** If there are none, the result of the search is copied. */
  selected: LogRecord[];
  listed: LogRecord[];
  close: () => void;
}

export function CopyDialog({ search, selected, listed, close }: CopyDialogProps) {
  const { topic } = search;
  const [target, setTarget] = useState(() => originOf(selected.length > 0 ? selected : listed) ?? '');
  const records = selected
    .toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)
    .map(({ partition, offset }) => ({ partition, offset }));
  const query = records.length > 0 ? {} : copyQuery(search);
  const request = { topic, query, body: { target, ...(records.length > 0 && { records }) } };
  const { copied, isRunning, error, start, stop, reset } = useCopy(request);
  const isRejected = error instanceof Failure && error.problem?.retriable === false;
  const hasBegun = copied !== undefined && !copied.dryRun && !(copied.copied === 0 && isRejected);
  const isDone = hasBegun && copied.atEnd;
  const what =
    records.length > 0
      ? plural(records.length, 'selected record')
      : Object.keys(query).length > 0
        ? 'all records that match the search, also those that are not listed yet,'
        : 'all records';
  return (
    <Dialog title="Send records to a topic" close={close} submit={() => !isRunning && !isDone && start(false)} wide>
      <p>
        Copies {what} of <strong>{topic}</strong>. The copies keep their keys, values and headers, and get the current
        time. The originals stay.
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
      <Curl of={copyCall(request)} />
      <div className="pinned">
        {copied && (hasBegun || copied.dryRun) && (
          <CopyProgress of={copied} target={target} isRunning={isRunning} close={close} />
        )}
        <ProblemNotice error={error} />
        <footer>
          <button type="button" className="button" onClick={isRunning ? stop : close}>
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
  close,
}: {
  of: Copied;
  target: string;
  isRunning: boolean;
  close: () => void;
}) {
  const { dryRun, copied, atEnd, missedOffsets, progress } = of;
  return (
    <>
      <div className={`notice ${atEnd ? 'ok' : isRunning ? '' : 'leader'}`} role="status">
        <strong>
          {dryRun ? 'Would send' : 'Sent'} {plural(copied, 'record')}
          {!atEnd && ' so far'}
        </strong>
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
      <FailedNotice of={progress} />
    </>
  );
}
