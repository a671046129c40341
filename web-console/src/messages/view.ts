import { useStored } from '../ui/stored';
import type { Decoder } from './decoders';

/** How this browser shows the records of a topic. */
export interface View {
  key: Decoder;
  value: Decoder;
  /** By the name of the header. */
  headers: Record<string, Decoder>;
  /** The fields of values that have a column, each as a path of names. */
  fields: string[][];
  /** Pixels by column. */
  widths: Record<string, number | undefined>;
}

const DEFAULT: View = { key: 'auto', value: 'auto', headers: {}, fields: [], widths: {} };

function viewOf(text: string | null): View {
  try {
    return { ...DEFAULT, ...(JSON.parse(text ?? '{}') as Partial<View>) };
  } catch {
    return DEFAULT;
  }
}

export function useView(topic: string): [View, (part: Partial<View>) => void] {
  const [view, store] = useStored(`jofka.view.${topic}`, viewOf);
  return [view, (part) => store(JSON.stringify({ ...view, ...part }))];
}

/** The parameters of a read that returns the stored bytes wherever the browser decodes. */
export const formatsOf = ({ key, value }: View) => ({
  ...(key !== 'auto' && { keyFormat: formatOf(key) }),
  ...(value !== 'auto' && { valueFormat: formatOf(value) }),
});

const formatOf = (decoder: Decoder) => (decoder === 'schema' ? decoder : ('base64' as const));

/** Format parameters for only the keys or values that use the schema decoder. */
export const schemaFormatsOf = ({ key, value }: View) => ({
  ...(key === 'schema' && { keyFormat: key }),
  ...(value === 'schema' && { valueFormat: value }),
});

/** Read parameters for record lists. The node truncates values, so that no record is too large for the browser. */
export const previewOf = (view: View) => ({
  ...formatsOf(view),
  origin: true,
  maxValueBytes: view.fields.length > 0 ? 16_384 : 2_048,
});

export type Preview = ReturnType<typeof previewOf> & {
  /** The version of the subject with whose field names values are listed and filtered. */
  readerVersion?: string;
};
