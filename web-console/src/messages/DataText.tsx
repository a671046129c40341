import { type CSSProperties, useContext } from 'react';
import { type Data, type Decoder, decode, isDecodedByNode, escapeInvisible } from './decoders';
import { Highlighted, Sought } from './Highlighted';
import { withoutEscapes } from './jsonTree';
import { fromFirstMatch, splitAtMatches } from './matches';

/** More would not fit a cell. */
const CELL_CHARACTERS = 400;

/** Eight bytes in hex. Such numbers differ at their end, which therefore stays visible. */
const NUMBER_CHARACTERS = 18;

/** The end of a key that stays visible, since keys often differ only there. */
const END_CHARACTERS = 7;

/** A key or value on one line. Null, an empty text and spaces at its ends all look different. */
export function DataText({
  data,
  decoder = 'auto',
  absent = 'null',
  isKey = false,
  lead,
}: {
  data: Data;
  decoder?: Decoder;
  absent?: string;
  /** A key that does not fit loses its middle instead of its end. */
  isKey?: boolean;
  /** How many characters stay before the first match of a search. */
  lead?: number;
}) {
  const sought = useContext(Sought);
  const decoded = decode(decoder, data);
  if (!decoded?.text) {
    return <i className="quiet">{decoded ? 'empty' : absent}</i>;
  }
  const start = sought ? decoded.text : decoded.text.slice(0, CELL_CHARACTERS);
  const readable = isDecodedByNode(decoder) && /^[{[]/.test(start) ? withoutEscapes(start) : start;
  const shown = (isKey ? readable : fromFirstMatch(readable, sought, lead)).slice(0, CELL_CHARACTERS);
  const text = escapeInvisible(shown, true).replace(/^ +| +$/g, (spaces) => '·'.repeat(spaces.length));
  const isBinary = decoded.decoder === 'hex';
  const keepsEnd = isBinary && text.length <= NUMBER_CHARACTERS;
  const keepsBoth = isKey && !keepsEnd && text.length > END_CHARACTERS && decoded.text.length <= CELL_CHARACTERS;
  return (
    <span
      className={`mono data${isBinary ? ' binary' : ''}${keepsEnd ? ' keeps-end' : ''}${keepsBoth ? ' keeps-both' : ''}`}
      style={keepsBoth ? ({ '--length': [...text].length, '--end': END_CHARACTERS } as CSSProperties) : undefined}
      title={
        isBinary && decoder !== 'hex'
          ? 'Bytes in hex. Choose a decoder to read them as a number, as a UUID or with their schema.'
          : keepsBoth
            ? text
            : undefined
      }
    >
      <bdi dir="ltr">
        <Highlighted text={text} />
      </bdi>
      {keepsBoth && <End text={text} sought={sought} />}
    </span>
  );
}

/** The styles draw this copy of the end, so that the document has the key only once and in one piece. */
function End({ text, sought }: { text: string; sought?: string }) {
  let hidden = [...text].slice(0, -END_CHARACTERS).join('').length;
  return (
    <span aria-hidden>
      {splitAtMatches(text, sought).map((part, at) => {
        const Part = at % 2 === 1 ? 'mark' : 'span';
        const rest = part.slice(Math.max(0, hidden));
        hidden -= part.length;
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text have no other identity
        return rest && <Part key={at} data-text={rest} />;
      })}
    </span>
  );
}
