import { AsyncContent } from '../ui/AsyncContent';
import { plural } from '../ui/numbers';
import { useReaders } from './useReaders';
import { useTopicFigures } from './useTopics';

/** Names the groups that can miss records if the topic deletes some. */
export function UnreadNotice({ topic }: { topic: string }) {
  const all = useTopicFigures(topic)?.groups;
  return (
    <AsyncContent of={useReaders(topic)}>
      {({ readers, beyond }) => {
        const unchecked = all === undefined ? beyond : all - readers.length;
        return (
          <>
            {readers.map(({ group, partitions }) => {
              const records = partitions.reduce((sum, { lagRecords = 0 }) => sum + lagRecords, 0);
              return (
                records > 0 && (
                  <div key={group} className="notice leader">
                    Group {group} has not read {plural(records, 'record')} yet, and can miss some.
                  </div>
                )
              );
            })}
            {unchecked > 0 && (
              <div className="notice leader">
                {beyond > 0
                  ? `The lag of ${plural(unchecked, 'further group')} was not checked.`
                  : `This topic is also read by ${plural(unchecked, 'group')} that you may not describe, whose lag was not checked.`}
              </div>
            )}
          </>
        );
      }}
    </AsyncContent>
  );
}
