import { useState } from 'react';
import { plural } from '../ui/numbers';
import { escapeInvisible } from './decoders';
import { Highlighted } from './Highlighted';
import { embedded, type Json, withoutEscapes } from './jsonTree';

/** Deeper or longer values start folded, so that a large record does not block the page. */
const OPEN_DEPTH = 4;
const OPEN_MEMBERS = 30;
const SHOWN_MEMBERS = 200;

interface JsonViewProps {
  value: Json;
  /** Absent in arrays and at the top. */
  name?: string;
  depth?: number;
  comma?: string;
  startsFolded?: boolean;
}

/** Coloured JSON whose objects and arrays can be folded. */
export function JsonView({ value, name, depth = 0, comma = '', startsFolded = false }: JsonViewProps) {
  const [isFolded, setFolded] = useState(startsFolded);
  const [shown, setShown] = useState(SHOWN_MEMBERS);
  const inner = embedded(value);
  const container = inner ?? value;
  const label = name !== undefined && (
    <>
      <span className="json-name">
        <Highlighted text={escapeInvisible(JSON.stringify(name))} />
      </span>
      {': '}
    </>
  );
  if ('scalar' in container) {
    return (
      <div>
        {label}
        <span className={container.scalar.startsWith('"') ? 'json-string' : 'json-literal'}>
          <Highlighted text={escapeInvisible(withoutEscapes(container.scalar))} />
        </span>
        {comma}
      </div>
    );
  }
  const { isArray, members } = container;
  const [begin, end] = isArray ? '[]' : '{}';
  const foldsMembers = depth + 1 >= OPEN_DEPTH || members.length > OPEN_MEMBERS;
  return (
    <div>
      {members.length > 0 && (
        <button
          type="button"
          className="json-fold"
          aria-label={name ?? (isArray ? 'Array' : 'Object')}
          aria-expanded={!isFolded}
          onClick={() => setFolded(!isFolded)}
        />
      )}
      {label}
      {inner && <i className="quiet">JSON in a string </i>}
      {begin}
      {isFolded
        ? members.length > 0 && <i className="quiet"> {plural(members.length, isArray ? 'item' : 'field')} </i>
        : members.length > 0 && (
            <div className="json-members">
              {members.slice(0, shown).map(([key, member], at) => (
                <JsonView
                  // biome-ignore lint/suspicious/noArrayIndexKey: names may repeat, and members never move
                  key={at}
                  value={member}
                  name={isArray ? undefined : key}
                  depth={depth + 1}
                  comma={at < members.length - 1 ? ',' : ''}
                  startsFolded={foldsMembers}
                />
              ))}
              {members.length > shown && (
                <button type="button" className="text" onClick={() => setShown(shown + SHOWN_MEMBERS)}>
                  Show more of {members.length - shown}
                </button>
              )}
            </div>
          )}
      {end}
      {comma}
    </div>
  );
}
