import { inputFormatOf } from './decoders';
import { allOf, type Filters, bytesFilter } from './place';
import { useView } from './view';

/** The text search sees stored bytes. If the browser decodes them, this says so and offers the search that works. */
export function DecoderNotice({
  topic,
  filters: { text, where },
  change,
}: {
  topic: string;
  filters: Filters;
  change: (filters: Filters) => void;
}) {
  const [view] = useView(topic);
  const parts = (['key', 'value'] as const).filter((part) => inputFormatOf(view[part]) !== 'text');
  if (!text || parts.length === 0) {
    return null;
  }
  const offer = (part: 'key' | 'value') => {
    try {
      const condition = bytesFilter(part, view[part], text);
      return (
        <button
          key={part}
          type="button"
          className="button"
          onClick={() =>
            change({ text: undefined, ...(part === 'key' ? { key: text } : { where: allOf(condition, where) }) })
          }
        >
          Find the {part} {text}
        </button>
      );
    } catch {
      // The text is not valid for this decoder, so no record can match it.
      return null;
    }
  };
  return (
    <div className="notice leader" role="status">
      <span>The text search does not see {parts.map((part) => `${part}s as ${view[part]}`).join(' or ')}.</span>
      {parts.map(offer)}
    </div>
  );
}
