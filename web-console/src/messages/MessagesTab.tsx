import { getRouteApi } from '@tanstack/react-router';
import { lazy, Suspense } from 'react';
import { useApiQuery } from '../api/query';
import { api } from '../api/client';
import { Browse } from './Browse';
import { LatestDialog } from './LatestDialog';
import { LiveTail } from './LiveTail';
import { MessageBar } from './MessageBar';
import { placeOf } from './place';
import { ProduceDialog } from './ProduceDialog';
import { RecordDialog } from './RecordDialog';

const LoadDialog = lazy(() => import('../files/LoadDialog'));
const SaveDialog = lazy(() => import('../files/SaveDialog'));

const route = getRouteApi('/topics/$topic/messages');

export function MessagesTab() {
  const { topic } = route.useParams();
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const change = (part: Partial<typeof search>, replace = true) =>
    void navigate({ search: (before) => ({ ...before, ...part }), replace });
  const described = useApiQuery(['topic', topic], (fetch) =>
    api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch }),
  );
  const place = placeOf(search.from);
  const partition = search.partition === undefined ? undefined : Number(search.partition);
  const { where, key, text, header, pointer, equals, since, until } = search;
  const filters = { where, key, text, header, pointer, equals };
  const open = (record: { partition: number; offset: number }) =>
    change({ record: `${record.partition}:${record.offset}` }, false);
  return (
    <>
      <MessageBar search={search} change={change} partitions={described.data?.partitions ?? 0} />
      {place.kind === 'live' ? (
        <LiveTail topic={topic} partition={partition} filters={filters} open={open} />
      ) : (
        <Browse search={{ topic, place, partition, filters, since, until }} open={open} produce={() => change({ produce: 'yes' })} />
      )}
      {search.record && (
        <RecordDialog
          topic={topic}
          at={search.record}
          close={() => change({ record: undefined })}
          go={(record) => change({ record })}
        />
      )}
      {search.latest && <LatestDialog topic={topic} initialKey={key} close={() => change({ latest: undefined })} />}
      <Suspense>
        {search.file === 'load' && described.data && <LoadDialog topic={topic} partitions={described.data.partitions} close={() => change({ file: undefined })} />}
        {search.file === 'save' && <SaveDialog topic={topic} close={() => change({ file: undefined })} />}
      </Suspense>
      {search.produce && (
        <ProduceDialog
          topic={topic}
          close={() => change({ produce: undefined })}
          open={(record) => change({ produce: undefined, record })}
        />
      )}
    </>
  );
}
