/** Parses all search parameters as strings, which keeps URLs easy to read and edit. */
export function parseSearchParams(search: string): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(search));
}

/** Leaves colons, commas and slashes unescaped, which are valid in a query. */
export function formatSearchParams(search: Record<string, unknown>): string {
  const given = Object.entries(search).filter(([, value]) => value !== undefined && value !== '');
  const text = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return text && `?${text.replace(/%3A/g, ':').replace(/%2C/g, ',').replace(/%2F/g, '/')}`;
}

/** Keeps the given parameters and drops all others. */
export function stringParams<Name extends string>(...names: Name[]) {
  return (search: Record<string, unknown>): { [name in Name]?: string } =>
    Object.fromEntries(
      names
        .filter((name) => search[name] !== undefined && search[name] !== '')
        .map((name) => [name, String(search[name])]),
    ) as { [name in Name]?: string };
}
