import { useMemo } from 'react';
import type { Schema } from '../api/client';
import { EmptyState } from '../ui/AsyncContent';
import { changesOf } from './changes';
import { Colored, languageOf } from './SchemaText';

const tags = { same: 'span', skipped: 'span', added: 'ins', removed: 'del' } as const;
const signs = { same: '', skipped: '…', added: '+', removed: '−' };

export function Diff({ older, newer }: { older: Schema['SchemaSpec']; newer: Schema['SchemaSpec'] }) {
  const lines = useMemo(() => changesOf(older, newer), [older, newer]);
  if (!lines?.length) {
    return <EmptyState title={lines ? 'No differences' : 'Too many differences to show'} />;
  }
  return (
    <section className="diff mono" aria-label="Differences">
      {lines.map(({ kind, text, before, after }, at) => {
        const Text = tags[kind];
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no state, and never move
          <div key={at} className={kind}>
            <i>{before}</i>
            <i>{after}</i>
            <b>{signs[kind]}</b>
            <Text>{kind === 'same' ? <Colored text={text} language={languageOf(newer.schema ?? '')} /> : text}</Text>
          </div>
        );
      })}
    </section>
  );
}
