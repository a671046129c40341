import { Link } from '@tanstack/react-router';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';

export function SubjectLink({ subject, version }: { subject: string; version?: number }) {
  return (
    <Link to="/schemas/$subject" params={{ subject }} search={{ version: version?.toString() }}>
      {subject}
      {version !== undefined && `, version ${version}`}
    </Link>
  );
}

const useUsages = (id: number, staleMs?: number) =>
  useApiQuery(
    ['schema', id],
    (fetch) => api.GET('/schemas/ids/{id}/versions', { params: { path: { id }, query: { deleted: true } }, fetch }),
    { everyMs: false, staleMs },
  );

/** The version that has a schema id: in the first of these subjects that has one, or else its only one. */
export function useVersionOfId(id: number, subjects: string[]) {
  // Every row that scrolls into view asks, so the response is kept.
  const usages = useUsages(id, 60_000).data ?? [];
  const own = subjects.flatMap((name) => usages.findLast(({ subject }) => subject === name) ?? []);
  return own[0] ?? (usages.length === 1 ? usages[0] : undefined);
}

/** Links to the versions that have a schema id. */
export function Usages({ id }: { id: number }) {
  const { data, error } = useUsages(id);
  return (
    <ul>
      {error && <li>{error.message}</li>}
      {data?.length === 0 && <li>Id {id}, in a subject that you may not describe</li>}
      {data?.map((usage) => (
        <li key={`${usage.version} ${usage.subject}`}>
          <SubjectLink {...usage} />
        </li>
      ))}
    </ul>
  );
}
