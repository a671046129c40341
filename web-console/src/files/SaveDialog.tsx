import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { api, run, type Schema } from '../api/client';
import { HeldBackNotice } from '../messages/HeldBackNotice';
import { Dialog } from '../ui/Dialog';
import { Field, Select } from '../ui/Field';
import { plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { COLUMNS, csvRow } from './dump';
import { MAX_BYTES } from './text';

const formats = [
  ['csv', 'CSV, for spreadsheets'],
  ['ndjson', 'JSON, one record per line'],
] as const;

type Format = (typeof formats)[number][0];

/** Reads the whole topic, or throws. Excel takes CSV for UTF-8 only with a byte order mark. */
async function contentOf(topic: string, format: Format, progress: (records: number) => void): Promise<Blob> {
  const parts = [new Blob(format === 'csv' ? [`\ufeff${COLUMNS.join()}\r\n`] : [])];
  let page: Schema['TopicRecordPage'] | undefined;
  let count = 0;
  while (!page?.atEnd) {
    const query = {
      format: 'text',
      maxRecords: 10_000,
      ...(page ? { cursor: page.cursor } : { from: 'earliest' }),
    } as const;
    page = await run<Schema['TopicRecordPage']>((fetch) =>
      api.GET('/api/v1/topics/{topic}/records', { params: { path: { topic }, query }, fetch }),
    );
    const missing =
      page.unavailable?.[0]?.problem.detail ?? page.records.find(({ unreadable }) => unreadable)?.unreadable;
    if (missing) {
      throw new Error(`Not all records can be read: ${missing}`);
    }
    parts.push(
      new Blob(
        page.records.map((record) =>
          format === 'csv' ? csvRow(topic, record) : `${JSON.stringify({ topic, ...record })}\n`,
        ),
      ),
    );
    if (parts.reduce((size, part) => size + part.size, 0) > MAX_BYTES) {
      throw new Error('The file would be larger than 100 MiB. Save the topic with "jofka consume".');
    }
    count += page.records.length;
    progress(count);
  }
  return new Blob(parts);
}

export default function SaveDialog({ topic, close }: { topic: string; close: () => void }) {
  const [format, setFormat] = useState<Format>('csv');
  const [count, setCount] = useState(0);
  const save = useMutation({
    mutationFn: async () => {
      const link = document.createElement('a');
      link.href = URL.createObjectURL(await contentOf(topic, format, setCount));
      link.download = `${topic}.${format}`;
      link.click();
      URL.revokeObjectURL(link.href);
    },
  });
  return (
    <Dialog title={`Save ${topic} as a file`} close={close} submit={() => save.isPending || save.mutate()}>
      <Field label="Format" hint="All records as they are stored, not filtered or decoded; up to 100 MiB">
        <Select label="Format" value={format} options={formats} change={setFormat} />
      </Field>
      <ProblemNotice error={save.error} />
      {(save.isPending || save.isSuccess) && (
        <div className={`notice ${save.isSuccess ? 'ok' : ''}`} role="status">
          {save.isSuccess ? 'Saved' : 'Read'} {plural(count, 'record')}
        </div>
      )}
      <HeldBackNotice topic={topic} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Close
        </button>
        <button type="submit" className="button primary" disabled={save.isPending}>
          Save
        </button>
      </footer>
    </Dialog>
  );
}
