import '../styles/records.css';
import { getRouteApi } from '@tanstack/react-router';
import { lazy, Suspense, useState } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { Browse } from './Browse';
import { CopyDialog } from './CopyDialog';
import { DecoderNotice } from './DecoderNotice';
import { type LogRecord, recordKey } from './incoming';
import { LatestDialog } from './LatestDialog';
import { LiveTail } from './LiveTail';
import { MessageBar } from './MessageBar';
import { ProduceDialog } from './ProduceDialog';
import { parseStartPosition, withDecoder } from './place';
import { RecordPanel } from './RecordPanel';
import type { Listing } from './RecordTable';
import { ResendDialog } from './ResendDialog';
import type { Search } from './search';
import { ViewBar } from './ViewBar';
import { previewOf, useView } from './view';

const LoadDialog = lazy(() => import('../files/LoadDialog'));
const SaveDialog = lazy(() => import('../files/SaveDialog'));

const route = getRouteApi('/topics/$topic/messages');

export function MessagesTab() {
  const { topic } = route.useParams();
  return <Messages key={topic} topic={topic} />;
}

/** The selection is cleared when the search changes, so that it never contains hidden records. */
function useSelection(search: Omit<Search, 'preview'>) {
  const scope = JSON.stringify(search);
  const [state, setState] = useState({ scope, records: new Map<string, LogRecord>() });
  const selected = state.scope === scope ? state.records : new Map<string, LogRecord>();
  const select = (changed: LogRecord[], isSelected: boolean) => {
    const records = new Map(selected);
    for (const record of changed) {
      if (isSelected) {
        records.set(recordKey(record), record);
      } else {
        records.delete(recordKey(record));
      }
    }
    setState({ scope, records });
  };
  return { selected, select };
}

function Messages({ topic }: { topic: string }) {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const change = (part: Partial<typeof search>, replace = true) =>
    void navigate({ search: (before) => ({ ...before, ...part }), replace, resetScroll: false });
  const described = useApiQuery(['topic', topic], (fetch) =>
    api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch }),
  );
  const [view] = useView(topic);
  const preview = previewOf(view);
  const place = parseStartPosition(search.from);
  const partition = search.partition === undefined ? undefined : Number(search.partition);
  const { where, key, text, header, pointer, equals, since, until } = search;
  const { filters, error } = withDecoder({ where, key, text, header, pointer, equals }, view.key);
  const read = { topic, place, partition, filters, since, until };
  const [listed, report] = useState<LogRecord[]>([]);
  const { selected, select } = useSelection(read);
  const [edited, setEdited] = useState<LogRecord>();
  const [copied, setCopied] = useState<LogRecord[]>();
  const listing: Listing = {
    opened: search.record,
    open: (record) => change({ record: recordKey(record) }, search.record !== undefined),
    selected,
    select,
    report,
  };
  const openProduced = (target: string, record: string) => {
    setEdited(undefined);
    void navigate({
      params: { topic: target },
      search: target === topic ? { ...search, produce: undefined, record } : { record },
      replace: target === topic,
    });
  };
  const canCopy = selected.size > 0 || (place.kind !== 'live' && listed.length > 0);
  const shown = { ...read, preview: { ...preview, readerVersion: search.readerVersion } };
  return (
    <>
      <MessageBar search={search} change={change} partitions={described.data?.partitions ?? 0}>
        <ViewBar
          topic={topic}
          listed={listed}
          selected={selected.size}
          copy={canCopy ? () => setCopied([...selected.values()]) : undefined}
          deselect={() => select([...selected.values()], false)}
        />
      </MessageBar>
      <DecoderNotice topic={topic} filters={search} change={change} />
      <div className="fill reading">
        {error ? (
          <div className="notice down" role="alert">
            {error}
          </div>
        ) : place.kind === 'live' ? (
          <LiveTail
            topic={topic}
            partition={partition}
            filters={filters}
            preview={{ ...preview, readerVersion: search.readerVersion }}
            listing={listing}
          />
        ) : (
          <Browse search={shown} listing={listing} produce={() => change({ produce: 'yes' })} />
        )}
        {search.record && (
          <RecordPanel
            topic={topic}
            at={search.record}
            listed={listed}
            go={(record) => change({ record })}
            edit={setEdited}
            copy={(record) => setCopied([record])}
          />
        )}
      </div>
      {search.latest && <LatestDialog topic={topic} initialKey={key} close={() => change({ latest: undefined })} />}
      <Suspense>
        {search.file === 'load' && <LoadDialog topic={topic} close={() => change({ file: undefined })} />}
        {search.file === 'save' && (
          <SaveDialog
            search={shown}
            selected={[...selected.values()]}
            listed={listed}
            close={() => change({ file: undefined })}
          />
        )}
      </Suspense>
      {search.produce && (
        <ProduceDialog topic={topic} close={() => change({ produce: undefined })} open={openProduced} />
      )}
      {edited && <ResendDialog topic={topic} record={edited} close={() => setEdited(undefined)} open={openProduced} />}
      {copied && <CopyDialog search={shown} selected={copied} listed={listed} close={() => setCopied(undefined)} />}
    </>
  );
}
