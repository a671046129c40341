import { type Data, type Decoder, decode, isDecodedByNode, escapeInvisible } from './decoders';
import { withoutEscapes } from './jsonTree';

/** More would not fit a cell. */
const CELL_CHARACTERS = 400;

/** Eight bytes in hex. Such numbers differ at their end, which therefore stays visible. */
const NUMBER_CHARACTERS = 18;

/** A key or value on one line. Null, an empty text and spaces at its ends all look different. */
export function DataText({
  data,
  decoder = 'auto',
  absent = 'null',
}: {
  data: Data;
  decoder?: Decoder;
  absent?: string;
}) {
  const decoded = decode(decoder, data);
  if (!decoded?.text) {
    return <i className="quiet">{decoded ? 'empty' : absent}</i>;
  }
  const start = decoded.text.slice(0, CELL_CHARACTERS);
  const text = escapeInvisible(isDecodedByNode(decoder) && /^[{[]/.test(start) ? withoutEscapes(start) : start, true);
  const isBinary = decoded.decoder === 'hex';
  return (
    <span
      className={`mono data${isBinary ? ' binary' : ''}${isBinary && text.length <= NUMBER_CHARACTERS ? ' keeps-end' : ''}`}
      title={
        isBinary && decoder !== 'hex'
          ? 'Bytes in hex. Choose a decoder to read them as a number, as a UUID or with their schema.'
          : undefined
      }
    >
      <bdi dir="ltr">{text.replace(/^ +| +$/g, (spaces) => '·'.repeat(spaces.length))}</bdi>
    </span>
  );
}
