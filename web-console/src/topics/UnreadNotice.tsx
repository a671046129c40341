import { AsyncContent } from '../ui/AsyncContent';
import { duration, plural } from '../ui/numbers';
import { useReaders } from './useReaders';

/** Names the groups that can miss records if the topic deletes some. */
export function UnreadNotice({ topic }: { topic: string }) {
  return (
    <AsyncContent of={useReaders(topic)}>
      {({ readers, beyond }) => (
        <>
          {readers.map(({ group, partitions }) => {
            const records = partitions.reduce((sum, { lagRecords = 0 }) => sum + lagRecords, 0);
            const seconds = Math.max(...partitions.map(({ lagSeconds = 0 }) => lagSeconds));
            return (
              records > 0 && (
                <div key={group} className="notice leader">
                  Group {group} has not read {plural(records, 'record')} yet. The oldest is {duration(1000 * seconds)}{' '}
                  old.
                </div>
              )
            );
          })}
          {beyond > 0 && <div className="notice">The lag of {plural(beyond, 'further group')} was not checked.</div>}
        </>
      )}
    </AsyncContent>
  );
}
