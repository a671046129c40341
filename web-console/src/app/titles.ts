import { root } from '../api/root';

/** Title of the browser tab. The name of the resource comes first, because tabs are narrow. */
export function titleOf(path: string): string {
  const own = `${root}/console`;
  const [screen = 'live', thing] = (path.startsWith(own) ? path.slice(own.length) : path)
    .split('/')
    .filter(Boolean)
    .map(decodeURIComponent);
  const name =
    screen === 'live'
      ? 'Home'
      : thing === undefined
        ? screen.charAt(0).toUpperCase() + screen.slice(1)
        : screen === 'nodes'
          ? `Node ${thing}`
          : thing;
  return `${name} · Jofka`;
}
