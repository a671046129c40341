import { useQuery } from '@tanstack/react-query';
import { run } from '../api/client';
import { AsyncContent } from '../ui/AsyncContent';
import { Dialog } from '../ui/Dialog';
import { bytes } from '../ui/numbers';
import { type Data, type Decoder, decode } from './decoders';
import { asText, contentOf, keyOf, type LogRecord, readOne, recordKey, sizeOf } from './incoming';
import { pretty } from './json';
import { originOf } from './origin';
import { type Original, ProduceDialog } from './ProduceDialog';
import type { Draft } from './usePart';
import { useView, type View } from './view';

/** A browser cannot edit much more in a text area. */
const MAX_EDITED_BYTES = 1_000_000;

interface ResendDialogProps {
  topic: string;
  record: LogRecord;
  close: () => void;
  open: (topic: string, record: string) => void;
}

/** Reads a whole record, and offers it in the form for new ones. */
export function ResendDialog({ topic, record, close, open }: ResendDialogProps) {
  const [view] = useView(topic);
  const query = useQuery({
    queryKey: ['original', topic, recordKey(record)],
    queryFn: () => readOriginal(topic, record, view),
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  });
  return query.data ? (
    <ProduceDialog topic={topic} original={query.data} close={close} open={open} />
  ) : (
    <Dialog title="Edit and resend" close={close}>
      <AsyncContent of={query}>{() => null}</AsyncContent>
    </Dialog>
  );
}

async function readOriginal(topic: string, listed: LogRecord, view: View): Promise<Original> {
  if (sizeOf(listed) > MAX_EDITED_BYTES) {
    throw new Error(
      `Values above ${bytes(MAX_EDITED_BYTES)} cannot be edited here. Download the value, and send it with jofka produce.`,
    );
  }
  const read = async (options: Parameters<typeof readOne>[2]) =>
    (await run(asText(readOne(topic, listed, options)))).records[0];
  const [stored, decoded] = await Promise.all([read({ keyFormat: 'base64', valueFormat: 'base64' }), read({})]);
  if (stored?.offset !== listed.offset || decoded?.offset !== listed.offset) {
    throw new Error('The record can no longer be read.');
  }
  const typed = (json: unknown, id?: number, message?: string): Draft | undefined =>
    id === undefined || json === undefined
      ? undefined
      : { text: String(json), format: 'text', schema: { id: String(id), message } };
  const value = typed(decoded.value, decoded.valueSchemaId, decoded.valueMessage);
  return {
    target: originOf([stored]) ?? topic,
    partition: stored.partition,
    key: typed(decoded.key, decoded.keySchemaId, decoded.keyMessage) ?? plain(view.key, keyOf(stored)),
    value: value ? { ...value, text: pretty(value.text) } : plain(view.value, contentOf(stored)),
    headers: stored.headers ?? [],
  };
}

/** Unless the user changes it, this gives the same bytes again. */
function plain(decoder: Decoder, data: Data): Draft | undefined {
  const shown = decode(decoder, data);
  return shown && { text: shown.text, format: shown.decoder, schema: { id: '' } };
}
