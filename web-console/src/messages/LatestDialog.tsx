import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, type Call, Failure, run } from '../api/client';
import { EmptyState } from '../ui/AsyncContent';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Check, Field, Input } from '../ui/Field';
import { grouped } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { asText, type LogRecord } from './incoming';
import { RecordDetails, SHOWN_BYTES } from './RecordDialog';

interface Lookup {
  key: string;
  partition?: 'all';
}

const absences: Record<string, string> = { UNKNOWN_KEY: 'No record has this key', KEY_DELETED: 'This key was deleted' };

function latest(topic: string, query: Lookup & { cursor?: string; timeoutMs?: number; maxValueBytes?: number }): Call<LogRecord> {
  return (fetch) => api.GET('/api/v1/topics/{topic}/records/latest', { params: { path: { topic }, query }, fetch });
}

/** Continues an incomplete scan until it ends or the user leaves. */
async function lookUp(topic: string, lookup: Lookup, signal: AbortSignal): Promise<LogRecord> {
  for (let cursor: string | undefined; ; ) {
    try {
      return await run(asText(latest(topic, { ...lookup, cursor, timeoutMs: 1_000, maxValueBytes: SHOWN_BYTES })));
    } catch (error) {
      const next = error instanceof Failure && error.problem && 'cursor' in error.problem ? String(error.problem.cursor) : cursor;
      if (next === cursor || signal.aborted) {
        throw error;
      }
      cursor = next;
    }
  }
}

export function LatestDialog({ topic, initialKey = '', close }: { topic: string; initialKey?: string; close: () => void }) {
  const [form, setForm] = useState<Lookup>({ key: initialKey });
  const [asked, setAsked] = useState<{ lookup: Lookup; at: number }>();
  const query = useQuery({
    queryKey: ['latest', topic, asked],
    queryFn: ({ signal }) => (asked ? lookUp(topic, asked.lookup, signal) : null),
    refetchOnWindowFocus: false,
    gcTime: 0,
  });
  const searching = asked !== undefined && query.isFetching;
  const absence = query.error instanceof Failure && absences[query.error.problem?.code ?? ''];
  return (
    <Dialog title="Latest value of a key" close={close} submit={() => setAsked(searching ? undefined : { lookup: form, at: Date.now() })} wide>
      <Field label="Key" hint="As text, or as JSON if keys have a schema">
        <Input value={form.key} change={(key) => setForm({ ...form, key })} />
      </Field>
      <Check checked={form.partition === 'all'} change={(all) => setForm({ ...form, partition: all ? 'all' : undefined })}>
        Compare all partitions, in case the key was written to more than one
      </Check>
      <Curl of={latest(topic, form)} />
      {searching && <p role="status">Searching…</p>}
      {absence ? <EmptyState title={absence}>{query.error?.message}</EmptyState> : <ProblemNotice error={query.error} />}
      {query.data && (
        <>
          <h3>
            Partition {query.data.partition}, offset {grouped(query.data.offset)}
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
