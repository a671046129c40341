import { root } from '../api/root';

/** The parts of a path below the console: the screen, and what it shows. */
export function partsOf(path: string): string[] {
  const own = `${root}/console`;
  return (path.startsWith(own) ? path.slice(own.length) : path).split('/').filter(Boolean);
}

/** Title of the browser tab. The name of the resource comes first, because tabs are narrow. */
export function titleOf(path: string): string {
  const [screen = 'live', thing] = partsOf(path).map(decodeURIComponent);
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
