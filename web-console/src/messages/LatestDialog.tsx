import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, type Call, Failure, run } from '../api/client';
import { EmptyState } from '../ui/AsyncContent';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { groupDigits } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { inputFormatOf } from './decoders';
import { asText, type LogRecord } from './incoming';
import { partOf } from './outgoing';
import { RecordDetails, SHOWN_BYTES } from './RecordDetails';
import { formatsOf, type Preview, useView } from './view';

interface Lookup {
  key?: string;
  keyBase64?: string;
}

const absences: Record<string, string> = { UNKNOWN_KEY: 'No record has this key', KEY_DELETED: 'This key was deleted' };

function latest(
  topic: string,
  query: Lookup & Partial<Preview> & { cursor?: string; timeoutMs?: number },
): Call<LogRecord> {
  return (fetch) => api.GET('/api/v1/topics/{topic}/records/latest', { params: { path: { topic }, query }, fetch });
}

/** Continues an incomplete scan until it ends or the user leaves. */
async function lookUp(topic: string, lookup: Lookup & Partial<Preview>, signal: AbortSignal): Promise<LogRecord> {
  for (let cursor: string | undefined; ;) {
    try {
      return await run(asText(latest(topic, { ...lookup, cursor, timeoutMs: 1_000, maxValueBytes: SHOWN_BYTES })));
    } catch (error) {
      const next =
        error instanceof Failure && error.problem && 'cursor' in error.problem ? String(error.problem.cursor) : cursor;
      if (next === cursor || signal.aborted) {
        throw error;
      }
      cursor = next;
    }
  }
}

export function LatestDialog({
  topic,
  initialKey = '',
  close,
}: {
  topic: string;
  initialKey?: string;
  close: () => void;
}) {
  const [view] = useView(topic);
  const [key, setKey] = useState(initialKey);
  const format = inputFormatOf(view.key);
  const { members: lookup, error } = partOf('key', format, key);
  const [asked, setAsked] = useState<{ lookup: Lookup; at: number }>();
  const query = useQuery({
    queryKey: ['latest', topic, asked],
    queryFn: ({ signal }) => (asked ? lookUp(topic, { ...asked.lookup, ...formatsOf(view) }, signal) : null),
    refetchOnWindowFocus: false,
    gcTime: 0,
  });
  const searching = asked !== undefined && query.isFetching;
  const absence = query.error instanceof Failure && absences[query.error.problem?.code ?? ''];
  return (
    <Dialog
      title="Latest value of a key"
      close={close}
      submit={() => setAsked(searching || error ? undefined : { lookup, at: Date.now() })}
      wide
    >
      <Field
        label="Key"
        hint={
          format === 'text' ? 'As text, or as JSON if keys have a schema' : `As ${format}, like the keys in the list`
        }
        error={key ? error : undefined}
      >
        <Input value={key} change={setKey} />
      </Field>
      <Curl of={latest(topic, lookup)} />
      {searching && <p role="status">Searching…</p>}
      {absence ? (
        <EmptyState title={absence}>{query.error?.message}</EmptyState>
      ) : (
        <ProblemNotice error={query.error} />
      )}
      {query.data && (
        <>
          <h3>
            Partition {query.data.partition}, offset {groupDigits(query.data.offset)}
          </h3>
          <RecordDetails topic={topic} record={query.data} />
        </>
      )}
      <footer>
        <button type="button" className="button" onClick={close}>
          Close
        </button>
        <button type="submit" className="button primary">
          {searching ? 'Stop' : 'Look up'}
        </button>
      </footer>
    </Dialog>
  );
}
