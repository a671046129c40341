import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Failure, run } from '../api/client';
import { newKey } from '../messages/useCopy';
import { useEncoding, useTopicSchemas } from '../schemas/encoding';
import { Dialog } from '../ui/Dialog';
import { Field } from '../ui/Field';
import { bytes, groupDigits, plural } from '../ui/numbers';
import { CHECKED_BYTES, explain, LOAD_TIMEOUT_MS, type LoadQuery, loadCall, previewCall, withControls } from './load';
import { LoadOptions } from './LoadOptions';
import { LoadPreview } from './LoadPreview';
import './files.css';

const TYPING_MS = 250;

/** The text once it has stopped changing. */
function useSettled(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), TYPING_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}

const problemOf = (error: Error | null) => (error instanceof Failure ? error.problem : undefined);

/** Sends a file to the node, which reads it, after showing its first records. */
export default function LoadDialog({ topic, close }: { topic: string; close: () => void }) {
  const queries = useQueryClient();
  const schemas = useTopicSchemas(topic);
  const values = useEncoding('value', schemas.data?.value);
  const [file, setFile] = useState<File>();
  const [options, setOptions] = useState<LoadQuery>({});
  const query: LoadQuery = { name: file?.name, ...options, ...values.query, ...values.members };
  const identity = JSON.stringify([topic, file?.size, file?.lastModified, query]);
  const settled = useSettled(identity);
  const preview = useQuery({
    queryKey: ['file', settled],
    queryFn: () => run(previewCall(topic, file as File, query), LOAD_TIMEOUT_MS),
    enabled: file !== undefined && settled === identity,
    placeholderData: keepPreviousData,
    retry: false,
    gcTime: 0,
    staleTime: 'static',
  });
  // The key outlives this page until the node has answered, so that the same file never stores a record twice.
  const pending = `jofka.load.${identity}`;
  const load = useMutation({
    mutationFn: async () => {
      const earlier = localStorage.getItem(pending);
      const key = earlier ?? newKey();
      localStorage.setItem(pending, key);
      const result = await run(loadCall(topic, file as File, query, key), LOAD_TIMEOUT_MS).catch((error: Error) => {
        if (!earlier && (problemOf(error)?.status ?? 500) < 500) {
          localStorage.removeItem(pending);
        }
        throw error;
      });
      localStorage.removeItem(pending);
      return result;
    },
    onSettled: () => queries.invalidateQueries(),
  });
  const change = (next: LoadQuery) => {
    setOptions(next);
    load.reset();
  };
  const isInterrupted = file !== undefined && !load.isPending && localStorage.getItem(pending) !== null;
  const found = file && (problemOf(preview.error) ?? preview.data);
  const checked = file && !preview.error ? preview.data : undefined;
  const isCurrent = settled === identity && !preview.isFetching && !preview.isPlaceholderData;
  const isReady = isCurrent && Boolean(checked?.records) && !load.isPending && !load.isSuccess;
  const amount = file && file.size > CHECKED_BYTES ? bytes(file.size) : plural(checked?.records ?? 0, 'record');
  const error = load.error ?? preview.error ?? schemas.error;
  return (
    <Dialog title={`Load a file into ${topic}`} close={close} submit={() => isReady && load.mutate()} wide>
      <fieldset className="file-form" disabled={load.isPending}>
        <Field label="File" hint="CSV, TSV, JSON or text, also compressed with gzip">
          <input
            type="file"
            aria-label="File"
            onChange={(event) => {
              setFile(event.target.files?.[0]);
              change({});
            }}
          />
        </Field>
        {found && (
          <LoadOptions
            query={options}
            format={options.format ?? found.format ?? 'lines'}
            columns={found.columns ?? []}
            isTyped={values.typed}
            change={change}
          />
        )}
        {file && values.fields}
      </fieldset>
      {checked?.notes.map((note, at) => (
        <div key={note} className="notice">
          {withControls(note, checked.noteSuggestions?.[at])}
        </div>
      ))}
      {checked?.preview && <LoadPreview samples={checked.preview} />}
      <div className="pinned">
        {error && (
          <div className="notice down" role="alert">
            {explain(error)}
          </div>
        )}
        {isInterrupted && (
          <div className="notice leader" role="status">
            A load of this file has not finished. Continue stores only the records that are missing.
          </div>
        )}
        {load.isPending && (
          <div className="notice" role="status">
            The node checks the file, and then stores it…
          </div>
        )}
        {load.data && (
          <div className="notice ok" role="status">
            Stored {groupDigits(load.data.records)} of {plural(load.data.records, 'record')}
          </div>
        )}
        {isCurrent && checked?.records === 0 && <div className="notice">The file has no records.</div>}
        <footer>
          <button type="button" className="button" onClick={close}>
            Close
          </button>
          <button type="submit" className="button primary" disabled={!isReady}>
            {!isReady ? 'Load' : isInterrupted ? 'Continue' : `Load ${amount}`}
          </button>
        </footer>
      </div>
    </Dialog>
  );
}
