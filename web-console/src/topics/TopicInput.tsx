import { useId } from 'react';
import { matches } from '../ui/filter';
import { Input } from '../ui/Field';
import { useTopics } from './useTopics';

const SUGGESTED = 50;

/** The name of an existing topic, with suggestions. */
export function TopicInput({
  value,
  change,
  disabled,
}: {
  value: string;
  change: (topic: string) => void;
  disabled?: boolean;
}) {
  const list = useId();
  const topics = useTopics().data?.items.filter(({ name, internal }) => !internal && matches(name, value));
  return (
    <>
      <Input
        list={list}
        required
        pattern="[a-zA-Z0-9._\-]{1,249}"
        value={value}
        change={(text) => change(text.trim())}
        disabled={disabled}
      />
      <datalist id={list}>
        {topics?.slice(0, SUGGESTED).map(({ name }) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </>
  );
}
